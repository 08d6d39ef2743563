<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.election</groupId>
    <artifactId>election-parent</artifactId>
    <version>3.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>engine-verification</artifactId>
  <name>Election: verification of all engines</name>
  <description>The same faults and measurements for every engine, on real processes and real servers.</description>

  <properties>
    <!-- Tests and their servers: nothing for a repository. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <slow.tests>*Test</slow.tests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>engine-etcd</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>engine-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>engine-kubernetes</artifactId>
    </dependency>
    <dependency>
      <groupId>io.agroal</groupId>
      <artifactId>agroal-pool</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.mysql</groupId>
      <artifactId>mysql-connector-j</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The applications in src/test/war and src/test/weld need this jar. -->
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-cdi</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The applications in src/test/boot and their tests need these jars. -->
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-spring-boot-starter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The tests in src/test/neighbours need this jar. -->
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-framework-contract</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-contracts</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-fixtures</artifactId>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- ConsumerTest starts the Maven that runs this build. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <maven.home>${maven.home}</maven.home>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <excludedGroups>${excluded.tests}</excludedGroups>
          <systemPropertyVariables>
            <maven.home>${maven.home}</maven.home>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
