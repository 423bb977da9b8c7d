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
  <!-- Released programs depend on this artifact ID, and expect every data type. -->
  <artifactId>store-verticle</artifactId>
  <name>Vedette: store verticle with all extensions</name>

  <properties>
    <!-- The divergence test runs long enough to gain from the optimizing compiler. -->
    <unit.test.jit/>
    <indirectly.used>dev.vedette</indirectly.used>
    <transitive.in.tests>dev.vedette</transitive.in.tests>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-json</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-probabilistic</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-search</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-timeseries</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-vectorset</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-array</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
