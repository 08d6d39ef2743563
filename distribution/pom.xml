<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.election</groupId>
    <artifactId>election-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>election-distribution</artifactId>
  <name>Election: distribution</name>
  <description>The node: everything put together as distribution/node.jar.</description>

  <properties>
    <!-- It is in the bundle and in the image; nobody depends on it. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <classes.at.a.time>3</classes.at.a.time>
    <!-- For the nodes under faults, who tests them and the command line beside them: CI takes the newest that it has. -->
    <java.under.faults>${java.home}/bin/java</java.under.faults>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-quarkus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>storage-file</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>storage-h2</artifactId>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>transport-rest</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-arc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-logging-json</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-smallrye-openapi</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-elytron-security-properties-file</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-oidc</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rest-assured</groupId>
      <artifactId>rest-assured</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>selenium</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The manifests in operations/kubernetes are read with these. -->
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-apps</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-networking</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-policy</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.election</groupId>
      <artifactId>election-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <configuration>
            <projectType>application</projectType>
            <outputName>node-sbom</outputName>
            <skipNotDeployed>false</skipNotDeployed>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>build</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- The jar that people run lies where the documentation says. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>put-node-jar-in-place</id>
            <phase>package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.basedir}</outputDirectory>
              <overwrite>true</overwrite>
              <resources>
                <resource>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>node.jar</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <configuration>
          <filesets>
            <fileset>
              <directory>${project.basedir}</directory>
              <includes>
                <include>node.jsa*</include>
                <include>node.jar</include>
              </includes>
            </fileset>
          </filesets>
        </configuration>
        <executions>
          <!-- Or else what failed the last time still counts where two executions add to one outcome. -->
          <execution>
            <id>forget-the-last-outcome</id>
            <phase>package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets combine.self="override">
                <fileset>
                  <directory>${project.build.directory}/failsafe-reports</directory>
                  <includes>
                    <include>failsafe-summary.xml</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <java.util.logging.manager>org.jboss.logmanager.LogManager</java.util.logging.manager>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- Tests on the real jar, with real processes, which wait more than they work: several classes at a time. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <forkCount>${classes.at.a.time}</forkCount>
          <!-- The browser's, which are long, first. -->
          <runOrder>alphabetical</runOrder>
          <systemPropertyVariables>
            <node.jar>${project.basedir}/node.jar</node.jar>
            <local.repository>${settings.localRepository}</local.repository>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>default</id>
            <configuration>
              <excludedGroups>faults,${excluded.tests}</excludedGroups>
            </configuration>
          </execution>
          <!-- First, while other modules are still built: these mostly wait, and their nodes go before all else. -->
          <execution>
            <id>faults</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <groups>faults</groups>
              <excludedGroups>${excluded.tests}</excludedGroups>
              <jvm>${java.under.faults}</jvm>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Looks through the classes of all modules at once; takes its time, so a person runs it with `mvn -Panalysis verify`. -->
    <profile>
      <id>analysis</id>
      <activation>
        <property>
          <name>env.CI</name>
          <value>true</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>com.github.spotbugs</groupId>
                <artifactId>spotbugs</artifactId>
                <version>${spotbugs.version}</version>
              </dependency>
              <dependency>
                <groupId>com.h3xstream.findsecbugs</groupId>
                <artifactId>findsecbugs-plugin</artifactId>
                <version>${findsecbugs.version}</version>
              </dependency>
              <dependency>
                <groupId>de.thetaphi</groupId>
                <artifactId>forbiddenapis</artifactId>
                <version>${forbiddenapis.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <!-- What depends on the locale, the time zone or the character set of a machine. -->
              <execution>
                <id>find-forbidden-calls</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <taskdef name="forbiddenapis" classname="de.thetaphi.forbiddenapis.ant.AntTask" classpathref="maven.plugin.classpath"/>
                    <forbiddenapis classpathref="maven.compile.classpath" failOnMissingClasses="false">
                      <bundledsignatures name="jdk-unsafe-17"/>
                      <fileset dir="${maven.multiModuleProjectDirectory}" includes="*/target/classes/**/*.class */*/target/classes/**/*.class" excludes="testing/storage-tck/** testing/election-contracts/** testing/election-fixtures/** testing/election-benchmarks/** examples/**"/>
                    </forbiddenapis>
                  </target>
                </configuration>
              </execution>
              <execution>
                <id>find-bugs</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <property name="bugs" location="${project.build.directory}/spotbugs.txt"/>
                    <pathconvert property="classes" pathsep=" ">
                      <dirset dir="${maven.multiModuleProjectDirectory}" includes="*/target/classes */*/target/classes" excludes="testing/storage-tck/** testing/election-contracts/** testing/election-fixtures/** testing/election-benchmarks/** examples/**"/>
                    </pathconvert>
                    <java classname="edu.umd.cs.findbugs.FindBugs2" classpathref="maven.plugin.classpath" fork="true" failonerror="true">
                      <!-- A short run: what a second compiler makes of it comes too late. -->
                      <jvmarg line="-Xms1g -Xmx1g ${short.runs}"/>
                      <arg line="-effort:default -medium"/>
                      <arg line="-pluginList '${settings.localRepository}/com/h3xstream/findsecbugs/findsecbugs-plugin/${findsecbugs.version}/findsecbugs-plugin-${findsecbugs.version}.jar'"/>
                      <arg line="-exclude '${maven.multiModuleProjectDirectory}/spotbugs-exclude.xml'"/>
                      <arg value="-auxclasspath"/>
                      <arg pathref="maven.compile.classpath"/>
                      <arg line="-output '${bugs}'"/>
                      <arg line="${classes}"/>
                    </java>
                    <loadfile property="found" srcFile="${bugs}" quiet="true"/>
                    <fail if="found" message="SpotBugs found:${line.separator}${found}"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- A container image instead of node.jar, without a Docker daemon: docs/howto/deploy-on-kubernetes.md. -->
    <profile>
      <id>container-image</id>
      <dependencies>
        <dependency>
          <groupId>io.quarkus</groupId>
          <artifactId>quarkus-container-image-jib</artifactId>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>io.quarkus.platform</groupId>
            <artifactId>quarkus-maven-plugin</artifactId>
            <configuration>
              <systemProperties>
                <!-- In layers: what changes seldom is not pushed again. -->
                <quarkus.package.jar.type>fast-jar</quarkus.package.jar.type>
                <!-- The same with any base image that has a java. -->
                <quarkus.jib.jvm-entrypoint>java,-XX:+UseSerialGC,-jar,quarkus-run.jar</quarkus.jib.jvm-entrypoint>
                <quarkus.jib.working-directory>/opt/election</quarkus.jib.working-directory>
                <quarkus.jib.ports>7101</quarkus.jib.ports>
                <quarkus.jib.use-current-timestamp>false</quarkus.jib.use-current-timestamp>
              </systemProperties>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
