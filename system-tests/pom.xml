<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>system-tests</artifactId>
  <name>Vedette: system tests</name>
  <description>Tests of the programs in bin/, together with Redis, client libraries and a browser.</description>

  <properties>
    <!-- The module has only tests, and so no jar. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- The test kit creates certificates with it. -->
    <indirectly.used>:netty-pkitesting</indirectly.used>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-embedded</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>web-console</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><version>4.14.1</version><scope>test</scope>
      <exclusions><exclusion><groupId>org.seleniumhq.selenium</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-pkitesting</artifactId><scope>test</scope></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.redisson</groupId><artifactId>redisson</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.data</groupId><artifactId>spring-data-redis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- TransportChoice sets this too late for in-process servers if a client library has already loaded io_uring. -->
            <io.netty.iouring.pollAddMultishotEnabled>false</io.netty.iouring.pollAddMultishotEnabled>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
    </plugins>
  </build>
</project>
