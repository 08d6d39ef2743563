<?xml version="1.0" encoding="UTF-8"?>
<!-- PostgreSQL ends the session of a frozen leader. Without validation, WildFly would lend that connection again. -->
<datasources xmlns="http://www.jboss.org/ironjacamar/schema">
  <xa-datasource jndi-name="java:jboss/ledger" pool-name="ledger">
    <xa-datasource-property name="URL">LEDGER_URL</xa-datasource-property>
    <xa-datasource-class>org.postgresql.xa.PGXADataSource</xa-datasource-class>
    <driver>orders-1.0.war_org.postgresql.Driver_42_7</driver>
    <security>
      <user-name>LEDGER_USER</user-name>
      <password>none</password>
    </security>
    <validation>
      <check-valid-connection-sql>SELECT 1</check-valid-connection-sql>
      <validate-on-match>true</validate-on-match>
    </validation>
  </xa-datasource>
</datasources>
