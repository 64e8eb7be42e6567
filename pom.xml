<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.delayline</groupId>
  <artifactId>delayline-parent</artifactId>
  <version>0.10.0</version>
  <packaging>pom</packaging>

  <name>Delayline</name>
  <description>Delivers Kafka records at the time they ask for.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>

  <!-- .mvn/maven.config builds one module on each core. It turns off resumable downloads, whose locks can hang parallel
       builds before Maven 3.9, and repeats a stalled download after two minutes instead of 30.
       .mvn/jvm.config hides the routine messages of the plugins. -->
  <modules>
    <module>client</module>
    <module>service</module>
    <module>localstack</module>
    <module>testkit</module>
    <module>integration</module>
    <module>loadtest</module>
    <module>ops</module>
    <module>testrelay</module>
    <module>simulation</module>
    <module>dist</module>
  </modules>

  <properties>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <java.release>25</java.release>
    <!-- The JDKs that may compile and test. The plugin prefers an LTS release. -->
    <java.toolchain>[${java.release},)</java.toolchain>

    <!-- Runtime dependencies -->
    <aws-msk-iam-auth.version>2.4.0</aws-msk-iam-auth.version>
    <awssdk.version>2.59.7</awssdk.version>
    <commons-io.version>2.22.0</commons-io.version>
    <elasticmq.version>1.7.1</elasticmq.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>2.23.0</jackson.version>
    <jspecify.version>1.0.1</jspecify.version>
    <kafka.version>4.4.0</kafka.version>
    <logback.version>1.6.8</logback.version>
    <micrometer.version>1.18.0</micrometer.version>
    <!-- The newest version of this artifact that the build can resolve. -->
    <micrometer-cloudwatch.version>1.17.1</micrometer-cloudwatch.version>
    <picocli.version>4.7.7</picocli.version>
    <progressbar.version>0.10.2</progressbar.version>
    <resilience4j.version>2.4.0</resilience4j.version>
    <s3proxy.version>4.1.0</s3proxy.version>
    <slf4j.version>2.0.20</slf4j.version>
    <uplot.version>1.6.30</uplot.version>
    <zstd-jni.version>1.6.0-1</zstd-jni.version>

    <!-- Transitive dependencies, raised because the versions that Kafka and S3Proxy ask for have security advisories -->
    <guava.version>33.8.0-jre</guava.version>
    <jackson3.version>3.2.4</jackson3.version>
    <lz4-java.version>1.16.0</lz4-java.version>
    <snappy-java.version>1.1.10.12</snappy-java.version>

    <!-- Transitive dependencies of the AWS SDK, raised to their latest patch releases -->
    <httpclient5.version>5.6.6</httpclient5.version>
    <httpcore5.version>5.4.4</httpcore5.version>

    <!-- Test dependencies -->
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.0</awaitility.version>
    <jacoco.version>0.8.16</jacoco.version>
    <junit.version>6.1.3</junit.version>
    <spring.version>7.1.0</spring.version>
    <testcontainers.version>2.0.5</testcontainers.version>

    <!-- Static checks -->
    <gate.goals>spotless:check checkstyle:check</gate.goals>
    <checkstyle.version>14.4.0</checkstyle.version>
    <error-prone.version>2.52.0</error-prone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <nullaway.version>0.14.3</nullaway.version>

    <null-away>-Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.delayline -XepOpt:NullAway:JSpecifyMode=true</null-away>
    <!-- Error Prone warnings cost a third of test compilation, so tests get them only with -Derror-prone.tests=. -->
    <error-prone.tests>-XepDisableAllWarnings</error-prone.tests>
    <lint.main>-Xplugin:ErrorProne ${null-away}</lint.main>
    <lint.tests>-Xplugin:ErrorProne ${error-prone.tests} ${null-away}</lint.tests>

    <!-- For every JVM that the build starts. With the default size, each collects its whole heap several times while it loads classes. -->
    <jvm.metaspace>-XX:MetaspaceSize=256m</jvm.metaspace>
    <!-- The profile "huge-pages" replaces this option, which is the JVM's default. -->
    <jvm.pages>-XX:-UseLargePages</jvm.pages>
    <jvm.memory>${jvm.metaspace} ${jvm.pages} -Xlog:pagesize=off</jvm.memory>

    <!-- The compression libraries and the SQS emulator would make every test JVM print warnings. -->
    <jvm.access>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jvm.access>

    <!-- Unit tests are too short to benefit from the optimizing compiler. -->
    <argLine>${jvm.memory} ${jvm.access} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>

    <!-- Tests write their output to Maven's report files. BuildReporter shows their progress and their failures. -->
    <reporter.sources>${maven.multiModuleProjectDirectory}/testkit/src/reporter</reporter.sources>
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <maven.test.additionalClasspath>${reporter.sources}/resources</maven.test.additionalClasspath>
    <!-- Whether Maven omits its two lines for each test class, and that class's report in plain text. -->
    <tests.quiet>true</tests.quiet>

    <!-- Integration tests by tag. "slow" tests take minutes. "drill" and "timing" tests limit real time.
         "ground" trains the AOT cache, which only pays for the many replicas that those tests start. -->
    <it.groups/>
    <it.parallelism>4</it.parallelism>
    <it.excluded-groups>slow | drill | ground | (timing &amp; !contract)</it.excluded-groups>
    <it.reports>failsafe-reports</it.reports>
    <!-- Whether integration tests also assert what only holds on an idle machine, such as lateness. -->
    <timing.enforced>false</timing.enforced>
    <!-- How long a test waits for a condition, unless it says otherwise. This only detects a hang, so it allows for a busy machine. -->
    <await.timeout>PT2M</await.timeout>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <!-- S3Proxy shares a class path with Javalin, and must use the same Jetty. -->
        <groupId>org.eclipse.jetty.ee10</groupId>
        <artifactId>jetty-ee10-servlet</artifactId>
        <version>12.1.15</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-bom</artifactId>
        <version>${micrometer.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>bom</artifactId>
        <version>${awssdk.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson3.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency>
        <groupId>io.delayline</groupId>
        <artifactId>delayline-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.delayline</groupId>
        <artifactId>delayline-localstack</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.delayline</groupId>
        <artifactId>delayline-ops</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.delayline</groupId>
        <artifactId>delayline-ops</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>io.delayline</groupId>
        <artifactId>delayline-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.delayline</groupId>
        <artifactId>delayline-testrelay</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.delayline</groupId>
        <artifactId>delayline-service</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.delayline</groupId>
        <artifactId>delayline-service</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>

      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4-java.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-core</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>${zstd-jni.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.resilience4j</groupId>
        <artifactId>resilience4j-core</artifactId>
        <version>${resilience4j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.resilience4j</groupId>
        <artifactId>resilience4j-retry</artifactId>
        <version>${resilience4j.version}</version>
      </dependency>
      <dependency>
        <groupId>me.tongfei</groupId>
        <artifactId>progressbar</artifactId>
        <version>${progressbar.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.client5</groupId>
        <artifactId>httpclient5</artifactId>
        <version>${httpclient5.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.core5</groupId>
        <artifactId>httpcore5</artifactId>
        <version>${httpcore5.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.core5</groupId>
        <artifactId>httpcore5-h2</artifactId>
        <version>${httpcore5.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-clients</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-metadata</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-server-common</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka_2.13</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>org.elasticmq</groupId>
        <artifactId>elasticmq-rest-sqs_2.13</artifactId>
        <version>${elasticmq.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-cloudwatch2</artifactId>
        <version>${micrometer-cloudwatch.version}</version>
      </dependency>
      <dependency>
        <groupId>org.gaul</groupId>
        <artifactId>s3proxy</artifactId>
        <version>${s3proxy.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.springframework</groupId>
        <artifactId>spring-context</artifactId>
        <version>${spring.version}</version>
      </dependency>
      <dependency>
        <groupId>org.testcontainers</groupId>
        <artifactId>testcontainers-localstack</artifactId>
        <version>${testcontainers.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>uplot</artifactId>
        <version>${uplot.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>${snappy-java.version}</version>
      </dependency>
      <dependency>
        <groupId>software.amazon.msk</groupId>
        <artifactId>aws-msk-iam-auth</artifactId>
        <version>${aws-msk-iam-auth.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <!-- For BuildReporter, which every module compiles with its tests. -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
          <configuration>
            <!-- A release repository takes a version only once, so a failed build must not leave the parent POM there. -->
            <deployAtEnd>true</deployAtEnd>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <groups>${it.groups}</groups>
            <excludedGroups>${it.excluded-groups}</excludedGroups>
            <reportsDirectory>${project.build.directory}/${it.reports}</reportsDirectory>
            <summaryFile>${project.build.directory}/${it.reports}/failsafe-summary.xml</summaryFile>
            <systemPropertyVariables>
              <timing.enforced>${timing.enforced}</timing.enforced>
              <awaitility.defaultTimeout>${await.timeout}</awaitility.defaultTimeout>
              <tests.reports>${project.build.directory}/${it.reports}</tests.reports>
            </systemPropertyVariables>
            <trimStackTrace>true</trimStackTrace>
            <statelessTestsetInfoReporter>
              <disable>${tests.quiet}</disable>
            </statelessTestsetInfoReporter>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <release>${java.release}</release>
            <parameters>true</parameters>
            <showDeprecation>true</showDeprecation>
            <!-- Error Prone lives inside javac; javac runs in its own JVM, the toolchain's. -->
            <fork>true</fork>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${error-prone.version}</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </path>
            </annotationProcessorPaths>
            <compilerArgs>
              <arg>-Werror</arg>
              <arg>-Xlint:all,-processing,-serial,-classfile,-path</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <!-- javac is short-lived: disabling the optimizing compiler halves its CPU time. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-J-Xms1g</arg>
              <arg>-J${jvm.metaspace}</arg>
              <arg>-J${jvm.pages}</arg>
              <arg>-J-Xlog:pagesize=off</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
              <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
              <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
            </compilerArgs>
          </configuration>
          <executions>
            <execution>
              <id>default-compile</id>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>${lint.main}</arg>
                </compilerArgs>
              </configuration>
            </execution>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <compileSourceRoots>
                  <root>${project.build.testSourceDirectory}</root>
                  <root>${reporter.sources}/java</root>
                </compileSourceRoots>
                <compilerArgs combine.children="append">
                  <arg>${lint.tests}</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <systemPropertyVariables>
              <awaitility.defaultTimeout>${await.timeout}</awaitility.defaultTimeout>
              <tests.reports>${project.build.directory}/surefire-reports</tests.reports>
            </systemPropertyVariables>
            <trimStackTrace>true</trimStackTrace>
            <statelessTestsetInfoReporter>
              <disable>${tests.quiet}</disable>
            </statelessTestsetInfoReporter>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.owasp</groupId>
          <artifactId>dependency-check-maven</artifactId>
          <version>13.0.0</version>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <java>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
                <reflowLongStrings>true</reflowLongStrings>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-checkstyle-plugin</artifactId>
          <version>3.6.0</version>
          <configuration>
            <configLocation>${maven.multiModuleProjectDirectory}/.mvn/checkstyle.xml</configLocation>
            <includeTestSourceDirectory>true</includeTestSourceDirectory>
            <violationSeverity>error</violationSeverity>
          </configuration>
          <dependencies>
            <dependency>
              <groupId>com.puppycrawl.tools</groupId>
              <artifactId>checkstyle</artifactId>
              <version>${checkstyle.version}</version>
            </dependency>
          </dependencies>
        </plugin>
        <plugin>
          <!-- The formatter and Checkstyle may need a newer JVM than Maven's, so a second Maven runs them on the toolchain JDK. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.4</version>
          <configuration>
            <executable>java</executable>
            <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
            <commandlineArgs>${jvm.memory} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${jvm.access} -cp "${maven.home}/boot/*" "-Dclassworlds.conf=${maven.home}/bin/m2.conf" "-Dmaven.home=${maven.home}" "-Dmaven.multiModuleProjectDirectory=${maven.multiModuleProjectDirectory}" org.codehaus.plexus.classworlds.launcher.Launcher -B -q -T 1C "-Dmaven.repo.local=${settings.localRepository}" ${gate.goals}</commandlineArgs>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- The examples and the tests' reporter belong to no module, so this project checks their sources. -->
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <java>
            <includes>
              <include>examples/*/src/**/*.java</include>
              <include>testkit/src/reporter/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <sourceDirectories>
            <sourceDirectory>examples/application-test/src</sourceDirectory>
            <sourceDirectory>examples/spring-boot/src</sourceDirectory>
            <sourceDirectory>testkit/src/reporter</sourceDirectory>
          </sourceDirectories>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>versions-are-pinned</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.6.3</version>
                </requireMavenVersion>
                <requirePluginVersions/>
                <banDuplicatePomDependencyVersions/>
                <!-- No version ranges, LATEST, RELEASE or SNAPSHOT, including in transitive dependencies. -->
                <banDynamicVersions>
                  <ignores>
                    <ignore>io.delayline:*</ignore>
                  </ignores>
                </banDynamicVersions>
                <!-- No dependency may resolve to an older version than another one requires. -->
                <requireUpperBoundDeps/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- Scripts and the Dockerfile find jars by pattern, so those of another version must go: the image would
                 ship an old library, and its native code. Deleting the copies also makes copy-dependencies refresh them. -->
            <id>remove-stale-jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>delayline-*.jar</include>
                    <include>delayline-*.tar.gz</include>
                    <include>lib/*.jar</include>
                  </includes>
                  <excludes>
                    <exclude>${project.build.finalName}.jar</exclude>
                    <exclude>delayline-${project.version}.tar.gz</exclude>
                    <exclude>${project.build.finalName}-tests.jar</exclude>
                  </excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Not marked thread-safe, but it only shares its list of JDKs, which this module writes before the others start.
             .mvn/jvm.config silences the warning that Maven would print for every module. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <!-- The id is a sentence because Maven prints it when no such JDK is found. -->
            <id>Delayline is built with JDK ${java.release} or newer: install one, or set JAVA_HOME to it</id>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>${java.toolchain}</version>
              <!-- A toolchain is chosen even where Maven's own JDK would do, so that every build goes the same way. -->
              <useJdk>Never</useJdk>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>no-unused-dependencies</id>
            <phase>verify</phase>
            <goals>
              <goal>analyze-only</goal>
            </goals>
            <configuration>
              <failOnWarning>true</failOnWarning>
              <!-- Only unused declared dependencies fail the build; transitive ones may be used. -->
              <ignoredUsedUndeclaredDependencies>
                <dependency>*:*</dependency>
              </ignoredUsedUndeclaredDependencies>
              <ignoredNonTestScopedDependencies>
                <dependency>*:*</dependency>
              </ignoredNonTestScopedDependencies>
              <ignoredUnusedDeclaredDependencies>
                <!-- Found at run time only: the logging backend behind slf4j, and the SASL login that MSK IAM names in Kafka's configuration. -->
                <dependency>ch.qos.logback:logback-classic</dependency>
                <dependency>software.amazon.msk:aws-msk-iam-auth</dependency>
                <!-- The SDK loads it by name, for profiles from `aws login`. -->
                <dependency>software.amazon.awssdk:signin</dependency>
                <!-- An aggregate without classes; the tests use the artifacts that it brings. -->
                <dependency>org.junit.jupiter:junit-jupiter</dependency>
                <!-- javac needs these classes for the Kafka signatures that localstack calls. -->
                <dependency>org.apache.kafka:kafka-server-common</dependency>
                <!-- DelaylineCli loads its command by name. -->
                <dependency>io.delayline:delayline-testrelay</dependency>
                <!-- dist declares it to order the build. -->
                <dependency>io.delayline:delayline-loadtest:pom</dependency>
              </ignoredUnusedDeclaredDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Page faults are expensive in a virtual machine. Only JVMs for Linux know this option.
           On x86-64, huge pages always have 2 MB. The larger ones of some ARM kernels would enlarge every heap. -->
      <id>huge-pages</id>
      <activation>
        <os>
          <arch>amd64</arch>
        </os>
        <file>
          <exists>/sys/kernel/mm/transparent_hugepage/enabled</exists>
        </file>
      </activation>
      <properties>
        <jvm.pages>-XX:+UseTransparentHugePages</jvm.pages>
      </properties>
    </profile>
    <profile>
      <!-- `mvn -Paudit` scans runtime dependencies for known vulnerabilities, and fails without data. -->
      <id>audit</id>
      <properties>
        <nvd.feed/>
        <nvd.data>${nvd.feed}${env.NVD_API_KEY}</nvd.data>
      </properties>
      <build>
        <defaultGoal>test-compile</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>vulnerability-data</id>
                <inherited>false</inherited>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>nvd.data</property>
                      <message>NOT CHECKED for known vulnerabilities, as there is no data: give a mirror of the NVD's feeds (-Dnvd.feed=URL/nvdcve-{0}.json.gz), or an NVD API key in the environment variable NVD_API_KEY.</message>
                      <!-- A variable that is not set stays as it is written. -->
                      <regex>[^$].*</regex>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.owasp</groupId>
            <artifactId>dependency-check-maven</artifactId>
            <configuration>
              <nvdDatafeedUrl>${nvd.feed}</nvdDatafeedUrl>
              <nvdApiKeyEnvironmentVariable>NVD_API_KEY</nvdApiKeyEnvironmentVariable>
              <nvdMaxRetryCount>3</nvdMaxRetryCount>
              <!-- The NVD is the only source of data: the others are services to be asked. localstack asks npm about npm's packages; .NET is not run. -->
              <assemblyAnalyzerEnabled>false</assemblyAnalyzerEnabled>
              <centralAnalyzerEnabled>false</centralAnalyzerEnabled>
              <hostedSuppressionsEnabled>false</hostedSuppressionsEnabled>
              <knownExploitedEnabled>false</knownExploitedEnabled>
              <nodeAnalyzerEnabled>false</nodeAnalyzerEnabled>
              <nodeAuditAnalyzerEnabled>false</nodeAuditAnalyzerEnabled>
              <ossIndexAnalyzerEnabled>false</ossIndexAnalyzerEnabled>
              <retireJsAnalyzerEnabled>false</retireJsAnalyzerEnabled>
              <versionCheckEnabled>false</versionCheckEnabled>
            </configuration>
            <executions>
              <execution>
                <!-- The ids are sentences because Maven prints the one that failed. -->
                <id>NOT CHECKED for known vulnerabilities: the data could not be fetched</id>
                <inherited>false</inherited>
                <phase>validate</phase>
                <goals>
                  <goal>update-only</goal>
                </goals>
              </execution>
              <execution>
                <id>known-vulnerabilities</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <autoUpdate>false</autoUpdate>
                  <failBuildOnCVSS>0</failBuildOnCVSS>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `mvn verify -Pdrills` runs the slow tests, the drills, and the tests tagged "timing" with their thresholds. It needs an idle machine. -->
      <id>drills</id>
      <properties>
        <it.groups>slow | drill | timing | ground</it.groups>
        <it.excluded-groups/>
        <timing.enforced>true</timing.enforced>
        <!-- A drill prints its figures. -->
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <tests.quiet>false</tests.quiet>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `mvn verify -Pcontracts` runs the AWS contract tests and a few end-to-end tests. -->
      <id>contracts</id>
      <properties>
        <it.groups>contract</it.groups>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For CI, which builds once: the phases up to test-compile change nothing, and only let the modules find each other's classes. -->
      <id>prebuilt</id>
      <properties>
        <enforcer.skip>true</enforcer.skip>
        <maven.main.skip>true</maven.main.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `mvn test -Pquick` runs the unit tests, without static checks, simulations and tests that start processes. -->
      <id>quick</id>
      <properties>
        <lint.main>-proc:none</lint.main>
        <lint.tests>-proc:none</lint.tests>
      </properties>
      <build>
        <!-- In the usual directory, `mvn verify` would take the unchecked classes as up to date.
             ArchUnit recognizes tests by the path target/test-classes. -->
        <directory>${project.basedir}/target/quick/target</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <excludes>
                <exclude>**/*$*</exclude>
                <exclude>**/sim/**</exclude>
                <exclude>**/BrowserTest*, **/CiRunTest*, **/LaunchTest*, **/ProcessInputTest*, **/StartScriptTest*, **/Released*CommandsTest*, **/ReplicaRunnerTest*, **/ShutdownHookTest*</exclude>
              </excludes>
              <forkCount>2</forkCount>
              <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `mvn -Pformat` formats every module. -->
      <id>format</id>
      <properties>
        <gate.goals>spotless:apply</gate.goals>
      </properties>
      <build>
        <defaultGoal>validate</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>format</id>
                <phase>validate</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
