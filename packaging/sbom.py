#!/usr/bin/env python3
"""Adds the components that Maven does not know to its CycloneDX SBOM: the Java runtime, npm packages and an image's Debian packages.

Usage: packaging/sbom.py MAVEN_BOM RUNTIME_RELEASE_FILE [IMAGE_ARCHIVE]
"""
import email
import json
import sys
import tarfile
import urllib.parse
from pathlib import Path

Component = dict[str, str]
NPM_LOCK = Path(__file__).parent.parent / "web-console/src/main/npm/package-lock.json"


def component(kind: str, name: str, version: str, purl_prefix: str) -> Component:
    purl = f"pkg:{purl_prefix}/{urllib.parse.quote(name)}@{urllib.parse.quote(version)}"
    return {"type": kind, "bom-ref": purl, "name": name, "version": version, "purl": purl}


def properties(text: str) -> dict[str, str]:
    return {name: value.strip('"') for name, _, value in (line.partition("=") for line in text.splitlines())}


def image_packages(archive: Path) -> list[Component]:
    """Reads dpkg's database from a docker-archive file."""
    files: dict[str, str] = {}
    with tarfile.open(archive) as image:
        manifest = image.extractfile("manifest.json")
        assert manifest
        for name in json.load(manifest)[0]["Layers"]:
            with tarfile.open(fileobj=image.extractfile(name)) as layer:
                for member in layer:
                    path = member.name.removeprefix("./")
                    if path in ("var/lib/dpkg/status", "usr/lib/os-release") and (file := layer.extractfile(member)):
                        files[path] = file.read().decode()
    distribution = properties(files["usr/lib/os-release"])["ID"]
    packages = map(email.message_from_string, files["var/lib/dpkg/status"].strip().split("\n\n"))
    return [component("library", package["Package"], package["Version"], f"deb/{distribution}")
            for package in packages if package["Status"].endswith(" installed")]


def main() -> None:
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    bom = json.loads(Path(sys.argv[1]).read_text())
    bom.pop("serialNumber", None)
    added = [component("platform", "openjdk", properties(Path(sys.argv[2]).read_text())["JAVA_VERSION"], "generic")]
    added += [component("library", path.removeprefix("node_modules/"), package["version"], "npm")
              for path, package in json.loads(NPM_LOCK.read_text())["packages"].items() if path]
    if len(sys.argv) == 4:
        added += image_packages(Path(sys.argv[3]))
    bom["components"] += added
    root = next(entry for entry in bom["dependencies"] if entry["ref"] == bom["metadata"]["component"]["bom-ref"])
    root["dependsOn"] += [each["bom-ref"] for each in added]
    print(json.dumps(bom, indent=2))


if __name__ == "__main__":
    main()
