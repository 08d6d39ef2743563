<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.election</groupId>
    <artifactId>election-parent</artifactId>
    <version>3.0.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>engine-kubernetes-quarkus</artifactId>
  <packaging>pom</packaging>
  <name>Election: on Kubernetes, in Quarkus</name>
  <description>The dependencies that the build of a Quarkus application adds to engine-kubernetes.</description>

  <dependencies>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-kubernetes-client</artifactId>
    </dependency>
  </dependencies>
</project>
