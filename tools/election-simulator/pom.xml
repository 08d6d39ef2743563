<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.election</groupId>
    <artifactId>election-parent</artifactId>
    <version>3.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>election-simulator</artifactId>
  <name>Election: simulator</name>
  <description>A cluster around the real engine in virtual time, with invariants, and studies of its timings.</description>

  <properties>
    <module.name>election.simulator</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-engine</artifactId>
    </dependency>
    <!-- Simulated disks have the real guard of saves. -->
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>storage-file</artifactId>
    </dependency>
  </dependencies>
</project>
