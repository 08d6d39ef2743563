<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="https://jakarta.ee/xml/ns/persistence https://jakarta.ee/xml/ns/persistence/persistence_3_0.xsd"
             version="3.0">
  <persistence-unit name="ledger">
    <jta-data-source>java:jboss/ledger</jta-data-source>
    <properties>
      <property name="wildfly.jpa.twophasebootstrap" value="false"/>
    </properties>
  </persistence-unit>
</persistence>
