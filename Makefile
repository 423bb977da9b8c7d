# `make help` lists the targets. Maven runs on the JDK that scripts/jdk25.sh finds, because the formatter must parse Java 25.
TOOLS = . scripts/tools-env.sh &&
NEED = scripts/needs.sh require
# The programs in bin/ do not rebuild the checkout during such a command: its children skip that, and others wait for the lock.
KEEP_BUILD := $(if $(shell command -v flock 2> /dev/null),flock -s -o .) env VEDETTE_NO_BUILD=1
# Only a whole build with Error Prone runs long enough to gain from the optimizing compiler.
MAVEN_JIT = -XX:TieredStopAtLevel=1
build check test-first-round: MAVEN_JIT =
MAVEN_ENV = $(TOOLS) $(KEEP_BUILD) JAVA_HOME="$$(scripts/jdk25.sh)" \
	MAVEN_OPTS="$(MAVEN_JIT) -XX:+UseSerialGC -Xms768m -XX:ReservedCodeCacheSize=256m --sun-misc-unsafe-memory-access=allow $$MAVEN_OPTS"
MVN = $(MAVEN_ENV) mvn -B -ntp
# The short rounds run the simulations with their first seeds, omit the tests with @LongRound, and sample the cases of slow ones.
FIRST_SEEDS = -Dvedette.sim.seeds=1000 -Dvedette.cuts=250 -Dvedette.model.sequences=20
# The sample follows the day on which the commit was written, so amending a failed commit selects the same cases again.
SAMPLE = $(or $(SEED),$(shell git log -1 --format=%as 2> /dev/null | cksum | cut -d ' ' -f 1))
ROUND = -DexcludedGroups=long-round -Dvedette.short=true -Dvedette.sample=$(SAMPLE)
VERIFY = -T 2 verify -Dvedette.caches.options=--quick $(FIRST_SEEDS) $(ROUND) $(if $(IO_THREADS),-Dvedette.io.threads=$(IO_THREADS))
WITH_PEERS = $(MAVEN_ENV) scripts/with-peers.sh mvn -B -ntp $(if $(SEED),-Dvedette.peers.seed=$(SEED)) \
	-Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false
# With hybrid cgroups, buildah cannot start containers.
BUILDAH_ENV = BUILDAH_ISOLATION=$(or $(BUILDAH_ISOLATION),chroot)
PHASE = scripts/phase.sh $(1) $(MAKE) --no-print-directory $(2) $(1)
LONG = $(MAVEN_ENV) $(BUILDAH_ENV) scripts/long/runner.py
UNIT_GROUPS = sim sim-controller sim-migration $(addprefix test-,power-cuts model control-plane resharding drill load interruptions \
	transfers search large-quorum jobs embedded-soak gradle hosts history redis-suite upgrade packages image kubernetes)

.PHONY: $(UNIT_GROUPS) $(shell sed -n 's/^\([a-z-]*\):.*/\1/p' Makefile)

##@ Start here

build: ## Build launcher/target/dist, the archive and the AOT caches.
	$(MVN) -T 2 -DskipTests package

demo: ## Run a master, two replicas, three sentinels and the console until Ctrl-C.
	bin/vedette demo

check: ## Check the format, lint and run the unit tests. Needs neither root nor network after `make tools`.
	@rm -f target/not-run
	@$(MAKE) --no-print-directory lint test-checker
	$(MVN) -T 2 test $(ROUND) \
		-Dvedette.sim.seeds=1000 -Dvedette.cuts=100 -Dvedette.calls=10 -Dvedette.divergence.commands=10000
	@scripts/needs.sh report

test-one: ## Run one test class or method: T=TranscriptTest, T='DemoIT#method'. ARGS passes Maven options.
	@$(MAVEN_ENV) scripts/test-one.sh '$(T)' $(ARGS)

test: tools ## Run the linters, the unit tests, the tutorial and a failover in each mode. Lists the checks that cannot run here.
	@rm -f target/not-run target/phases
	@$(call PHASE,lint)
	@$(call PHASE,test-checker)
	@$(call PHASE,test-first-round)
	@scripts/phase.sh
	@scripts/needs.sh report

test-first-round:
	$(MVN) $(VERIFY) -Dit.groups=quick-round $$($(NEED) linux 'the integration tests' || echo -DskipITs)

##@ Further test rounds

test-system: tools ## Run the rest of .ci/run: the other integration tests, the comparisons with Redis, the chart and the history checker.
	@rm -f target/not-run
	@$(call PHASE,test-second-round)
	@$(call PHASE,test-chart)
	@$(call PHASE,test-history-round,-j 2)
	@$(MAKE) --no-print-directory test-times
	@scripts/phase.sh
	@scripts/needs.sh report

test-second-round:
	$(WITH_PEERS) $(VERIFY) -Dit.test='*IT,*Live' -Dit.groups='!quick-round'

test-long: tools ## Run the long units that have not passed on this source tree. UNITS="sim drill", SKIP=kubernetes, SHARD=2/8.
	@export BASE=$(or $(BASE),mmdebstrap); $(LONG) $(UNITS) --skip $(SKIP) --shard $(or $(SHARD),1/1)

test-long-results: ## List the long units with their last results. Each group is also a target, such as test-drill or sim.
	@$(LONG) --results

$(UNIT_GROUPS):
	@$(LONG) --direct $(@:test-%=%)

test-cluster:
	@$(LONG) --direct full/system.sharding

test-full: test test-system
	@$(LONG) --direct full

##@ Development

help: ## List the targets.
	@awk -F ':.*## ' '/^##@ / { printf "%s%s\n", groups++ ? "\n" : "", substr($$0, 5) } \
		/^[a-z%-]+:.*## / { printf "  %-20s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

tools: ## Install the missing linters and test tools, as far as this user can.
	@scripts/install-test-tools.sh

format: ## Format all Java sources.
	$(MVN) spotless:apply

lint: ## Lint and type-check the Python, shell and JavaScript files and the workflow.
	@$(TOOLS) if $(NEED) python 'make lint'; then scripts/lint/lint.py; fi

test-checker: ## Unit-test the history checker, the benchmark suite and the runner of test-long.
	@$(TOOLS) if $(NEED) python 'make test-checker'; then \
		python3 -m unittest discover -s system-tests && python3 -m unittest discover -s bench && python3 -m unittest discover -b -s scripts/long; fi

test-chart: ## Test the rendered Helm chart and the image's scripts, after a build. Needs neither root nor the image.
	@$(TOOLS) if $(NEED) python 'make test-chart' && $(NEED) helm 'the rendered chart'; then \
		cd packaging/tests && python3 -m unittest -b test_rendering test_modes; fi
	@$(TOOLS) if $(NEED) python 'make test-chart' && $(NEED) helm 'nodes.yaml' && $(NEED) linux 'nodes.yaml' && $(NEED) util_linux 'nodes.yaml'; then \
		$(KEEP_BUILD) env -C packaging/tests python3 -m unittest -b test_command_lines; fi
	@$(TOOLS) if $(NEED) python 'make test-chart' && $(NEED) linux "the image's scripts" && $(NEED) util_linux "the image's scripts"; then \
		$(KEEP_BUILD) env -C packaging/tests python3 -m unittest -b test_scaling test_silence test_member; fi

test-peers: ## Run only the comparisons with Redis 8.8 and Valkey 9.1, which micromamba installs. SEED=42 varies the writes.
	@rm -f target/not-run
	$(WITH_PEERS) -Dquick -pl system-tests -am verify -Dit.test='*Live' $(ROUND)
	@scripts/needs.sh report

# The rounds mostly wait, and each deployment has its own network namespaces, so two can run at a time.
test-history-round: test-history-round-servers test-history-round-nodes
test-history-round-servers: HISTORY = --kinds quorum,shards --cases partition,kill-master,pause --pause 8
test-history-round-nodes: HISTORY = --kinds nodes --cases planned-failover,kill-master,unplugged-host,wiped-host,rolling-restart,crash-all,replace-host
test-history-round-servers test-history-round-nodes:
	@$(TOOLS) if $(NEED) namespaces 'the history checker' && $(NEED) python 'the history checker'; then \
		$(KEEP_BUILD) system-tests/check_history.py --rounds 1 $(HISTORY); fi

coverage: ## Run the Java tests, or only T=Class,Class, and write a JaCoCo report to target/coverage.
	@$(MAVEN_ENV) scripts/coverage.sh '$(T)' $(FIRST_SEEDS) $(ARGS)

test-times: ## List the 25 slowest test classes of the last run.
	@find . -path '*/target/*-reports/*.txt' -exec sed -En 's/^Tests run.*Time elapsed: ([0-9.]+) s.* in (.*)/\1 s \2/p' {} + \
		| sort -rn | sed 25q

try-alerts: ## Check that each Prometheus alert rule fires. Needs Prometheus; 2 min.
	promtool test rules examples/monitoring/*alerts-test.yml
	examples/monitoring/try-alerts.py $(ARGS)

screenshots: ## Regenerate the console's screenshots for the README and the manual; 3 min.
	@$(MAKE) test-one T=ManualScreenshots

clean: ## Delete the build output.
	$(MVN) clean

##@ Packaging

# The packages contain no AOT caches of the build machine.
jars:
	$(MVN) -T 2 -DskipTests -P '!distribution' -pl launcher -am package

packages: jars ## Build the archive and a Debian package. JDK=/path selects another architecture's runtime.
	packaging/deb.sh $(JDK)

image: jars ## Build a container image. BASE=image selects the base; BASE=mmdebstrap needs no registry.
	BASE=$(BASE) TAG=$(TAG) packaging/image.sh

release: ## Build all packages of the current commit, with checksums and SBOMs, in target/release. VERSION=1.2.3, BASE=image.
	$(MAVEN_ENV) BASE=$(BASE) packaging/release.sh $(VERSION)

test-release: packaging-tools ## Check the newest release, and run its demo on a machine without Java. Needs root.
	$(TOOLS) cd packaging/tests && python3 -m unittest -v $(ARGS) test_release

packaging-tools: ## Install the tools for the release and the packaging tests. Needs root.
	@packaging/install-tools.sh

##@ Benchmarks

bench: ## Measure beside Valkey 9.1 and Redis 8.8, and write every published figure; needs root; 1 hour.
	bench/run summary --publish $(ARGS)

bench-%: ## Run one benchmark, such as bench-quick, with ARGS. `bench/run --help` lists them.
	bench/run $* $(ARGS) $(if $(ONLY),--only '$(ONLY)')

bench/target/bench.jar: $(shell find libraries store-verticle extensions replication-verticle bench -path '*/src/main/*' -name '*.java')
	$(MVN) -DskipTests -pl bench -am package
	touch $@
