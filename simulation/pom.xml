<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.delayline</groupId>
    <artifactId>delayline-parent</artifactId>
    <version>0.6.0</version>
  </parent>

  <artifactId>delayline-simulation</artifactId>
  <name>Delayline simulation</name>
  <description>
    Runs the package io.delayline.sim of the service's tests. No module depends on this one, so none waits for it.
    The sources stay with the fakes in the service, because the tests of ops and loadtest also use the simulator.
  </description>

  <properties>
    <jar.skipIfEmpty>true</jar.skipIfEmpty>
    <maven.install.skip>true</maven.install.skip>
    <!-- Without classes of its own, this module uses none of its dependencies. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
    <!-- The threads of a replica that the simulation killed are never run again: without this the JVM would keep them. -->
    <argLine>-Djdk.trackAllThreads=false -XX:+UseParallelGC</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.delayline</groupId>
      <artifactId>delayline-service</artifactId>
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
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <dependenciesToScan>
            <dependency>io.delayline:delayline-service:test-jar:tests</dependency>
          </dependenciesToScan>
          <includes>
            <include>io/delayline/sim/*Test</include>
          </includes>
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.default = same_thread
              junit.jupiter.execution.parallel.config.executor-service = worker_thread_pool
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = 2
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>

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
      </dependencies>
    </profile>
  </profiles>
</project>
