<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.election</groupId>
    <artifactId>election-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>election-node</artifactId>
  <name>Election: node</name>
  <description>A member of a cluster in any JVM: configuration, life cycle, health and metrics, without a framework.</description>

  <properties>
    <module.name>election.node</module.name>
    <slow.tests>ElectionNodeTest</slow.tests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-tasks</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-client</artifactId>
    </dependency>
    <!-- The default store and transport, which are found as services. -->
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>storage-file</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>transport-stream</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
