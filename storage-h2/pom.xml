<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.election</groupId>
    <artifactId>election-parent</artifactId>
    <version>3.0.0</version>
  </parent>

  <artifactId>storage-h2</artifactId>
  <name>Election: H2 store</name>
  <description>The record in one row of an H2 database.</description>

  <properties>
    <module.name>storage.h2</module.name>
    <slow.tests>DirectoryFaultTest,*CrashStateTest,*KillTest,*PowerCutTest</slow.tests>
    <medium.tests>LateVolumeTest</medium.tests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-api</artifactId>
    </dependency>
    <!-- The guard of saves and the pinned directory, and the record file for a switch of stores. -->
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>storage-file</artifactId>
    </dependency>
    <!-- The factory is a bean where there is CDI, and a service everywhere. -->
    <dependency>
      <groupId>jakarta.enterprise</groupId>
      <artifactId>jakarta.enterprise.cdi-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
    </dependency>
    <dependency>
      <groupId>org.flywaydb</groupId>
      <artifactId>flyway-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>storage-tck</artifactId>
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
        <groupId>io.smallrye</groupId>
        <artifactId>jandex-maven-plugin</artifactId>
      </plugin>
      <!-- Killed processes and crashed disks are waited for: two classes at a time. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>2</forkCount>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
