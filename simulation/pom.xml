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

  <artifactId>delayline-simulation</artifactId>
  <name>Delayline simulation</name>
  <description>
    Runs replicas, recoveries and the cost model against fake services in simulated time. No module waits for this one.
  </description>

  <properties>
    <forkCount>2</forkCount>
    <!-- The checks "cost-model" and "simulation" run these classes, which take too long for every submission. -->
    <surefire.excludes>**/IdCostModelTest.java,**/TargetIsolationSimulationTest.java,**/*$*</surefire.excludes>
    <jar.skipIfEmpty>true</jar.skipIfEmpty>
    <maven.install.skip>true</maven.install.skip>
    <!-- The threads of a replica that the simulation killed are never run again: without this the JVM would keep them.
         Only one simulated thread runs at a time, so a second carrier thread would only add wake-ups.
         The script `explore` reads this line too. -->
    <argLine>${jvm.memory} ${jvm.access} -Xms1g -Djdk.trackAllThreads=false -Djdk.virtualThreadScheduler.parallelism=1 -XX:+UseSerialGC</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.delayline</groupId>
      <artifactId>delayline-service</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.delayline</groupId>
      <artifactId>delayline-ops</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.delayline</groupId>
      <artifactId>delayline-loadtest</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <!-- Only the cost model is used. The local environment would bring a broker and a second logback.xml. -->
      <exclusions>
        <exclusion>
          <groupId>io.delayline</groupId>
          <artifactId>delayline-localstack</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.agent</artifactId>
      <version>${jacoco.version}</version>
      <classifier>runtime</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.core</artifactId>
      <version>${jacoco.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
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
        <dependency>
          <groupId>io.delayline</groupId>
          <artifactId>delayline-ops</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
