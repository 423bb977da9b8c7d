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
  <artifactId>vedette-timeseries</artifactId>
  <name>Vedette: time series</name>
  <description>Time series with compression, retention, compaction rules and label queries.</description>

  <properties>
    <!-- The random tests run long enough to gain from the optimizing compiler. -->
    <unit.test.jit/>
    <transitive.in.tests>:vedette-machine,:vertx-core</transitive.in.tests>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-commands</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-keyspace</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-rdb</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-resp</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-syntax</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
