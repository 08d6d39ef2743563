<?xml version="1.0" encoding="UTF-8"?>
<!-- Fails if a test class has no report from this build. The profile all-tests runs this Ant file in each module. -->
<project default="require-reports">
  <condition property="partial.run">
    <or>
      <isset property="test"/>
      <isset property="it.test"/>
      <isset property="groups"/>
      <istrue value="${skipTests}"/>
      <istrue value="${skipITs}"/>
      <istrue value="${maven.test.skip}"/>
    </or>
  </condition>

  <target name="require-reports" unless="partial.run">
    <delete>
      <fileset dir="${project.build.directory}" includes="*-reports/TEST-*.xml">
        <date when="before" datetime="${build.started}" pattern="yyyy-MM-dd'T'HH:mm:ssX" granularity="0"/>
      </fileset>
    </delete>

    <pathconvert property="unreported" pathsep=", " setonempty="false">
      <!-- The formatter leaves only top-level declarations and their annotations unindented. -->
      <fileset dir="${project.build.testSourceDirectory}" includes="**/*.java" erroronmissingdir="false">
        <or>
          <filename regex="(Test|IT)\.java$"/>
          <!-- Maven overlooks a test class with another name. -->
          <containsregexp expression="^ +@(\w*Test|TestFactory|TestTemplate)\b"/>
          <containsregexp expression="^\w.* extends \w+(Contract|Test|IT)\b"/>
        </or>
        <none>
          <containsregexp expression="^(public )?(abstract class|@?interface) "/>
          <containsregexp expression='^@Tag\("(long|pictures)"\)'/>
          <present targetdir="${project.build.directory}">
            <packagemapper from="*.java" to="surefire-reports/TEST-*.xml"/>
          </present>
          <present targetdir="${project.build.directory}">
            <packagemapper from="*.java" to="failsafe-reports/TEST-*.xml"/>
          </present>
        </none>
      </fileset>
      <flattenmapper/>
    </pathconvert>
    <fail if="unreported"
          message='No test report for ${unreported}. Name a test class *Test, or *IT in a module with Failsafe; if all its tests are long, put @Tag("long") on the class.'/>
  </target>
</project>
