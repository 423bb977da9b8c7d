# `make help` lists the targets.
TOOLS = . scripts/tools-env.sh &&
NEED = scripts/needs.sh require
# The programs in bin/ do not rebuild the checkout during such a command: its children skip that, and others wait for the lock.
KEEP_BUILD := $(if $(shell command -v flock 2> /dev/null),flock -s -o .) env VEDETTE_NO_BUILD=1
# With STRICT=yes, a build also runs Error Prone, NullAway, the dependency check, the formatter's check and Javadoc.
UNCHECKED = -P '!strict,!format,!publish'
# A phase runs serially, also below `make -j`. The command line's variables reach it through the environment.
SUBMAKE = env MAKEFLAGS= $(MAKE) --no-print-directory
MAVEN_ENV = $(TOOLS) $(KEEP_BUILD) \
	MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms768m -XX:ReservedCodeCacheSize=256m --sun-misc-unsafe-memory-access=allow $$MAVEN_OPTS"
MVN = $(MAVEN_ENV) mvn -B -ntp
PACKAGE = $(MVN) -T 2 $(UNCHECKED) -Dmaven.test.skip -am package
# Maven lints only the sources that it compiles, so this deletes the classes that it has compiled since the last lint.
FORGET_UNCHECKED = find . -path ./target -prune -o -path '*/target/*classes/*.class' \
	$(if $(wildcard target/linted),-newer target/linted) -exec rm {} +
AGENT = target/error-prone/agent.jar
# Only Error Prone runs long enough to gain from the optimizing compiler.
STRICT_MVN = $(SUBMAKE) -s $(AGENT) && $(FORGET_UNCHECKED) && MAVEN_OPTS="-javaagent:$(AGENT) -XX:TieredStopAtLevel=4 $$MAVEN_OPTS" && $(MVN)
REACTOR = $(if $(STRICT),$(STRICT_MVN) -T 2 $(1) && touch target/linted,$(MVN) -T 2 $(UNCHECKED) $(1))
# The short rounds run the simulations with their first seeds, omit the tests with @LongRound, and run a fixed sample of @Sampled cases.
FIRST_SEEDS = -Dvedette.sim.seeds=1000 -Dvedette.cuts=250 -Dvedette.model.sequences=20
ROUND = -DexcludedGroups=long-round -Dvedette.short=true $(if $(SEED),-Dvedette.sample=$(SEED) -Dvedette.peers.seed=$(SEED))
TEST_OPTIONS = $(FIRST_SEEDS) $(ROUND) $(if $(IO_THREADS),-Dvedette.io.threads=$(IO_THREADS))
WITH_PEERS = $(MAVEN_ENV) scripts/with-peers.sh mvn -B -ntp -Dfailsafe.failIfNoSpecifiedTests=false
# With hybrid cgroups, buildah cannot start containers.
BUILDAH_ENV = BUILDAH_ISOLATION=$(or $(BUILDAH_ISOLATION),chroot)
PHASE = scripts/phase.sh $(1) $(SUBMAKE) $(1)
LONG = $(MAVEN_ENV) $(BUILDAH_ENV) scripts/long/runner.py
# These have only virtual time, so they can wait for spare CPU time. Other unit tests have time limits.
SIMULATIONS = **/simulation/*Test,**/*SimulationTest,**/FirstStartTest
export SPARE_CPU ?= $(if $(filter test-system test-full,$(MAKECMDGOALS)),nice -n 19)
LAST_RELEASE = scripts/build-commit.sh $$(cat scripts/last-release.txt)
UNIT_GROUPS = sim sim-controller sim-sharding sim-migration $(addprefix test-,power-cuts model control-plane resharding drill load interruptions \
	transfers search large-quorum jobs embedded-soak gradle hosts history stability redis-suite upgrade packages image kubernetes)

.PHONY: $(UNIT_GROUPS) $(shell sed -n 's/^\([a-z-]*\):.*/\1/p' Makefile)

##@ Start here

build: ## Build launcher/target/dist, the archive and the AOT caches.
	$(PACKAGE) -pl launcher

demo: ## Run a master, two replicas, three sentinels and the console until Ctrl-C.
	bin/vedette demo

check: STRICT = yes
check: ## Check the format, lint all code and run the unit tests. Needs neither root nor network after `make tools`.
	@rm -f target/not-run
	@$(MAKE) --no-print-directory lint test-checker
	$(call REACTOR,test $(ROUND) -Dvedette.sim.seeds=1000 -Dvedette.cuts=100 -Dvedette.calls=10 -Dvedette.divergence.commands=10000)
	@scripts/needs.sh report

test-one: ## Run one test class or method: T=TranscriptTest, T='DemoIT#method'. ARGS passes Maven options.
	@$(MAVEN_ENV) scripts/test-one.sh '$(T)' $(ARGS)

test: test-first-round ## Run the unit tests, the tutorial and a failover in each mode, and list the checks that cannot run. STRICT=yes also lints.
	@$(call PHASE,test-simulations)
	@scripts/phase.sh
	@scripts/needs.sh report

test-first-round: tools
	@rm -f target/not-run target/phases
	@$(if $(STRICT),$(call PHASE,lint))
	@$(call PHASE,test-checker)
	@$(call PHASE,test-build)

test-build:
	$(call REACTOR,verify -Dvedette.caches.options=--quick $(TEST_OPTIONS) -Dsurefire.excludes='$(SIMULATIONS)' \
		-Dit.groups=quick-round $$($(NEED) linux 'the integration tests' || echo -DskipITs))

# Failsafe may be using the default temporary directory, and deletes it. The simulations run long enough to gain from the optimizing compiler.
test-simulations:
	$(MAVEN_ENV) $(SPARE_CPU) mvn -B -ntp -T 2 -P built validate surefire:test $(TEST_OPTIONS) \
		-Dtest='$(SIMULATIONS)' -Dsurefire.failIfNoSpecifiedTests=false -DtempDir=surefire-simulations -Dunit.test.jit=

$(AGENT): pom.xml $(wildcard scripts/lint/error-prone*)
	scripts/lint/error-prone-agent.sh

##@ Further test rounds

test-system: test test-second-round ## Then run the rest of .ci/run on the same build. `make -o test-first-round test-second-round` repeats only that rest.
	@$(SUBMAKE) test-times; scripts/phase.sh; scripts/needs.sh report

# These often leave a core idle. The build of the last release gets it, and with -j 2 the simulations do too.
test-second-round: test-first-round
	@$(TOOLS) ! scripts/needs.sh has namespaces || { $(MAVEN_ENV) nice -n 19 $(LAST_RELEASE) > /dev/null; } & \
		$(SUBMAKE) -k $(addprefix timed-test-,modules programs stability-round history-round-sharded standby-round); status=$$?; \
		wait; $(call PHASE,test-two-at-a-time) && exit $$status

timed-%:
	@$(call PHASE,$*)

# These mostly wait. The histories and the upgrade have their own network namespaces. Beside the Java tests, they would starve.
test-two-at-a-time:
	@$(MAKE) --no-print-directory -k -j 2 $(addprefix timed-test-,history-round-nodes history-round-servers upgrade-round alerts-round chart)

# These test the first round's jars. Only Failsafe's second goal fails, so the tests of every module run.
PROGRAM_TESTS = vedette/system/**/*IT vedette/system/**/*Live vedette/junit5/**/*IT
test-modules: CLASSES = *IT *Live $(addprefix !,$(PROGRAM_TESTS))
test-programs: CLASSES = $(PROGRAM_TESTS)
test-modules test-programs:
	$(WITH_PEERS) -T 2 -P built validate failsafe:integration-test $(TEST_OPTIONS) \
		-Dit.groups='!quick-round' -Dit.test="$$(echo '$(CLASSES)' | tr ' ' ,)"
	$(MVN) -q failsafe:verify

test-history-round-servers: HISTORY = --kinds quorum,unconfirmed,shards --cases partition,partition-readers,kill-master,pause --pause 8
test-history-round-nodes: HISTORY = --kinds nodes \
	--cases partition-readers,planned-failover,kill-master,unplugged-host,wiped-host,rolling-restart,crash-all,replace-host
test-history-round-sharded: HISTORY = --kinds sharded --cases partition-readers,reshard-power-cut,join-partition,lost-host
test-history-round-servers test-history-round-nodes test-history-round-sharded:
	@$(TOOLS) if $(NEED) namespaces 'the history checker' && $(NEED) python 'the history checker'; then \
		$(KEEP_BUILD) system-tests/check_history.py --rounds 1 $(HISTORY); fi

test-standby-round:
	@$(TOOLS) if $(NEED) namespaces 'the check of a standby' && $(NEED) python 'the check of a standby'; then \
		$(KEEP_BUILD) system-tests/check_standby.py --cases switch-crash-active promotion; fi

test-stability-round:
	@$(TOOLS) if $(foreach need,namespaces python environments redis,$(NEED) $(need) 'the check for false failovers' &&) true; then \
		$(KEEP_BUILD) system-tests/check_stability.py --seconds 6 --megabytes 32; fi

test-alerts-round:
	@$(TOOLS) if $(foreach need,linux python promtool,$(NEED) $(need) 'the alerts in Prometheus' &&) true; then \
		$(KEEP_BUILD) VEDETTE_JAVA_OPTS=-XX:TieredStopAtLevel=1 examples/monitoring/try-alerts.py --only nodes; fi

test-upgrade-round:
	@$(TOOLS) if $(NEED) namespaces 'the rolling upgrade' && $(NEED) python 'the rolling upgrade'; then \
		old=$$($(MAVEN_ENV) $(LAST_RELEASE)) && \
		$(KEEP_BUILD) unshare --net sh -c 'ip link set lo up && exec scripts/rolling_upgrade.py "$$0" nodes-once' "$$old"; fi

test-long: tools ## Run the long units that have not passed on this source tree. UNITS="sim drill", SKIP=kubernetes, SHARD=2/8.
	@export BASE=$(or $(BASE),mmdebstrap); $(LONG) $(UNITS) --skip $(SKIP) --shard $(or $(SHARD),1/1)

test-long-results: ## List the long units with their last results. Each group is also a target, such as test-drill or sim.
	@$(LONG) --results

$(UNIT_GROUPS):
	@$(LONG) --direct $(@:test-%=%)

test-cluster:
	@$(LONG) --direct full/system.sharding

test-full: test-system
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
	$(WITH_PEERS) -Dquick -pl system-tests -am verify -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dit.test='*Live' $(ROUND)
	@scripts/needs.sh report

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
	$(PACKAGE) -pl launcher -P '!distribution'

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
	$(PACKAGE) -pl bench
	touch $@
