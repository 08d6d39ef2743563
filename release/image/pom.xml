<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- It has no parent, whose dependencies would be in the image. The script beside it runs it. -->
  <groupId>io.election</groupId>
  <artifactId>election-image</artifactId>
  <version>0.1.0</version>

  <build>
    <plugins>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <version>3.4.6</version>
        <configuration>
          <from>
            <image>scratch</image>
          </from>
          <to>
            <image>election:${project.version}</image>
          </to>
          <container>
            <entrypoint>/opt/java/bin/java,-XX:+UseSerialGC,-jar,/opt/election/node.jar</entrypoint>
            <user>10001:10001</user>
            <ports>7101</ports>
            <workingDirectory>/var/lib/election</workingDirectory>
            <volumes>/var/lib/election</volumes>
            <environment>
              <PATH>/opt/java/bin</PATH>
              <ELECTION_DATA_DIR>/var/lib/election</ELECTION_DATA_DIR>
            </environment>
          </container>
          <extraDirectories>
            <paths>
              <path>target/runtime</path>
              <path>target/node</path>
            </paths>
            <permissions>
              <permission>
                <file>/opt/java/{bin/*,lib/jspawnhelper}</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>**/ld-*</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>/{tmp,var/lib/election}</file>
                <mode>777</mode>
              </permission>
            </permissions>
          </extraDirectories>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
