<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>web-console</artifactId>
  <name>Vedette: web console</name>

  <properties>
    <transitive.in.tests>:vertx-redis-client</transitive.in.tests>
    <indirectly.used>org.webjars.npm,:netty-pkitesting</indirectly.used>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-file</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-syntax</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-resp</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-client</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-tls</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-bus</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-metrics</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-web</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-auth-common</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>

    <!-- Browser libraries, served from the jars so that the page works offline. The page's URLs repeat these versions;
         PageTest fails if they differ. -->
    <!-- Every later WebJar, up to 10.28.0, has CVE-2026-22028. Its fixes, 10.27.3 and 10.28.2, have no WebJar.
         10.28.0 also drops E when a keyed list changes from S C M X R K to R E. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>10.26.4</version><scope>runtime</scope></dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId><artifactId>chart.js</artifactId><version>4.5.1</version><scope>runtime</scope>
      <!-- Already inside chart.umd.js. -->
      <exclusions><exclusion><groupId>org.webjars.npm</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>

    <dependency><groupId>io.netty</groupId><artifactId>netty-pkitesting</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
      <!-- The launcher's tests drive the same browser against live servers. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>test-jar</goal></goals>
            <configuration><includes><include>**/Browser.class</include></includes></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
