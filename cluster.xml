<?xml version="1.0" encoding="UTF-8"?>
<!--
  Hazelcast configuration for Vedette's servers, sentinels and console. Pass it with the cluster-config option.

  As shipped, it forms a cluster on this machine only. For several hosts, list their addresses under tcp-ip and their
  network under interfaces (for example 10.0.0.*). The same file then works on every host.

  Properties that are not set here use Vedette's recommended values. See docs/operating/nodes.md.
-->
<hazelcast xmlns="http://www.hazelcast.com/schema/config"
           xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="http://www.hazelcast.com/schema/config
                               http://www.hazelcast.com/schema/config/hazelcast-config-5.7.xsd">

  <cluster-name>vedette</cluster-name>

  <properties>
    <!--
      First event-bus port. A process uses the same offset in this range as in the Hazelcast range below.
      Firewalls must allow both ranges: 5701 to 5720 as shipped.
    -->
    <property name="vedette.bus.port">5711</property>
    <!-- A member is removed after this many seconds without a heartbeat. Failover safety does not depend on it. -->
    <property name="hazelcast.max.no.heartbeat.seconds">10</property>
    <!-- Must be the same in all processes. -->
    <property name="hazelcast.partition.count">31</property>
  </properties>

  <network>
    <!-- Each process takes the first free port in this range. -->
    <port auto-increment="true" port-count="10">5701</port>
    <join>
      <auto-detection enabled="false"/>
      <multicast enabled="false"/>
      <!--
        The timeout is how long a new member waits to be admitted before it forms its own cluster. Two seconds is too
        short on a busy machine. There is no wait if no other member is running.
      -->
      <tcp-ip enabled="true" connection-timeout-seconds="5">
        <!-- An address without a port means every port in the range above. -->
        <member>127.0.0.1</member>
      </tcp-ip>
    </join>
    <interfaces enabled="true">
      <interface>127.0.0.1</interface>
    </interfaces>
  </network>

  <!-- Used by vertx-hazelcast for event-bus subscriptions and node information. -->
  <multimap name="__vertx.subs">
    <backup-count>1</backup-count>
    <value-collection-type>SET</value-collection-type>
  </multimap>
  <map name="__vertx.haInfo">
    <backup-count>1</backup-count>
  </map>
  <map name="__vertx.nodeInfo">
    <backup-count>1</backup-count>
  </map>

  <!-- Sentinel votes. They are needed only during an election. -->
  <map name="vedette.ballots">
    <backup-count>2</backup-count>
    <time-to-live-seconds>3600</time-to-live-seconds>
  </map>
</hazelcast>
