<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.delayline</groupId>
    <artifactId>delayline-parent</artifactId>
    <version>0.10.0</version>
  </parent>

  <artifactId>delayline-ops</artifactId>
  <name>Delayline ops</name>
  <description>What an operator asks and does from a command line.</description>

  <properties>
    <commonmark.version>0.33.0</commonmark.version>
    <htm.version>3.1.1</htm.version>
    <javalin.version>7.3.0</javalin.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.delayline</groupId>
      <artifactId>delayline-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.delayline</groupId>
      <artifactId>delayline-service</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.javalin</groupId>
      <artifactId>javalin</artifactId>
      <version>${javalin.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-heading-anchor</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>

    <dependency>
      <groupId>org.mvnpm</groupId>
      <artifactId>htm</artifactId>
      <version>${htm.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>runtime</scope>
    </dependency>

    <dependency>
      <groupId>io.delayline</groupId>
      <artifactId>delayline-localstack</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.delayline</groupId>
      <artifactId>delayline-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams-test-utils</artifactId>
      <version>${kafka.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- Large, and needed only for state stores. -->
        <exclusion>
          <groupId>org.rocksdb</groupId>
          <artifactId>rocksdbjni</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The console serves the runbooks and the pages that they link to. -->
      <resource>
        <directory>runbooks</directory>
        <targetPath>manual/ops/runbooks</targetPath>
      </resource>
      <resource>
        <directory>../docs</directory>
        <targetPath>manual/docs</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The fakes and fixtures, for the modules that test with the commands. -->
            <id>test-fixtures</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>no-unused-dependencies</id>
            <configuration>
              <ignoredUnusedDeclaredDependencies combine.children="append">
                <!-- Scripts without classes, which the console serves. -->
                <dependency>org.mvnpm:htm</dependency>
                <dependency>org.webjars.npm:uplot</dependency>
              </ignoredUnusedDeclaredDependencies>
            </configuration>
          </execution>
          <execution>
            <!-- The launch scripts run `java -cp` on target/classes and target/lib. -->
            <id>runtime-classpath</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <silent>true</silent>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- `mvn verify -Pdrills` runs the tools and the runbooks' commands in a local environment. -->
      <id>drills</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <!-- These tests are too short to benefit from the optimizing compiler. -->
              <argLine>${jvm.memory} -XX:TieredStopAtLevel=1 ${jvm.access}</argLine>
              <!-- Classes side by side in one local environment, because they mostly wait. The longest have an @Order. -->
              <properties>
                <configurationParameters>
                  junit.jupiter.execution.parallel.enabled = true
                  junit.jupiter.execution.parallel.mode.default = same_thread
                  junit.jupiter.execution.parallel.mode.classes.default = concurrent
                  junit.jupiter.execution.parallel.config.executor-service = worker_thread_pool
                  junit.jupiter.execution.parallel.config.strategy = fixed
                  junit.jupiter.execution.parallel.config.fixed.parallelism = ${it.parallelism}
                  junit.jupiter.testclass.order.default = org.junit.jupiter.api.ClassOrderer$OrderAnnotation
                </configurationParameters>
              </properties>
              <!-- Commands that run in this JVM would take it for a setting. -->
              <excludedEnvironmentVariables>DELAYLINE_RELEASED_JAR</excludedEnvironmentVariables>
              <systemPropertyVariables>
                <delayline.local.directory>${maven.multiModuleProjectDirectory}/localstack/target</delayline.local.directory>
                <logback.configurationFile>${maven.multiModuleProjectDirectory}/localstack/src/main/resources/logback.xml</logback.configurationFile>
              </systemPropertyVariables>
            </configuration>
            <executions>
              <execution>
                <id>drills</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `-Dmaven.test.skip` builds no test-jar, so this dependency is conditional. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.delayline</groupId>
          <artifactId>delayline-service</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
