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

  <artifactId>delayline-testrelay</artifactId>
  <name>Delayline test relay</name>
  <description>The command test-relay: a relay for application tests, with a clock that a test can advance.</description>

  <!-- The image and localstack/launch add only this jar to the libraries of ops, so it must need no others. -->
  <dependencies>
    <dependency>
      <groupId>io.delayline</groupId>
      <artifactId>delayline-ops</artifactId>
    </dependency>

    <dependency>
      <groupId>io.delayline</groupId>
      <artifactId>delayline-testkit</artifactId>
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

  <profiles>
    <profile>
      <id>drills</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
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
      <!-- `-Dmaven.test.skip` builds no test-jar, so these dependencies are conditional. -->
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
