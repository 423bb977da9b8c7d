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
  <artifactId>vedette-assembly</artifactId>
  <name>Vedette: assembly</name>
  <description>Assembles a server or a sentinel from its verticles.</description>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-json</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-probabilistic</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-search</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-timeseries</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-vectorset</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-array</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>replication-verticle</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>sentinel-verticle</artifactId></dependency>
  </dependencies>
</project>
