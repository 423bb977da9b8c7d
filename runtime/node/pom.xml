<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>vedette-node</artifactId>
  <name>Vedette: node</name>
  <description>Runs one host of a replication group: vedette node.</description>

  <properties>
    <!-- The test kit creates certificates with it. -->
    <indirectly.used>:netty-pkitesting</indirectly.used>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-server</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-training</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-forward</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-archive</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>web-console</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-pkitesting</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
