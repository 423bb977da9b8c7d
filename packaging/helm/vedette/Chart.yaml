apiVersion: v2
name: vedette
description: A Redis-compatible in-memory store, as a group of nodes, standalone, with Sentinel, in quorum mode or in cluster mode
type: application
# `make release` sets both versions.
version: 0.1.0-SNAPSHOT
appVersion: latest
kubeVersion: ">= 1.25.0-0"
keywords: [redis, database, cache]
