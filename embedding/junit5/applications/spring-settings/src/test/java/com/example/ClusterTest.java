package com.example;

import dev.vedette.junit5.VedetteTest;

@VedetteTest(shards = 3)
class ClusterTest extends SettingsFixture {}
