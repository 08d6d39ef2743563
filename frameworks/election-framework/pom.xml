<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.election</groupId>
    <artifactId>election-parent</artifactId>
    <version>1.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>election-framework</artifactId>
  <name>Election: base of the framework layers</name>
  <description>The parts that the layers for Quarkus, Spring Boot and Jakarta EE share: @LeaderOnly, scheduled jobs, modes and life cycle.</description>

  <properties>
    <module.name>election.framework</module.name>
    <medium.tests>CallLeaseTest,GuardedCallTest</medium.tests>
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
    <!-- The client works without Jackson. -->
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-client</artifactId>
      <exclusions>
        <exclusion>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>jackson-databind</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-node</artifactId>
    </dependency>
    <!-- For the observers of Quarkus and Jakarta EE. A Spring application does not get it. -->
    <dependency>
      <groupId>jakarta.enterprise</groupId>
      <artifactId>jakarta.enterprise.cdi-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.transaction</groupId>
      <artifactId>jakarta.transaction-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-test</artifactId>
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
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
