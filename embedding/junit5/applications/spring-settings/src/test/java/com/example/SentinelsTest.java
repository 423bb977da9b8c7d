package com.example;

import dev.vedette.junit5.VedetteTest;

@VedetteTest(replicas = 1, sentinels = 3, password = "p@ss word")
class SentinelsTest extends SettingsFixture {}
