#!/usr/bin/env python3
"""Lints the Python, shell and JavaScript files and the workflows, and type-checks those that are not tests.

Run it with `make lint`, which puts the tools on PATH. The files in exempt.txt are not checked.
"""
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
EXEMPT = Path("scripts/lint/exempt.txt")
WORK = Path("target/lint")
SKIPPED_ANYWHERE = {".git", "target", "node_modules", "__pycache__"}
SKIPPED_AT_ROOT = {"demo", "tutorial", ".idea", ".vscode", ".venv"}
SUFFIXES = {".py": "python", ".sh": "shell", ".bash": "shell", ".js": "javascript", ".mjs": "javascript", ".cjs": "javascript"}
INTERPRETERS = {rb"python[\d.]*": "python", rb"(ba|da)?sh": "shell", rb"node": "javascript"}


def language(path: Path) -> str:
    """Returns the language according to the suffix or the #! line, or "" for any other file."""
    if path.parent == Path(".github/workflows"):
        return "workflow"
    if path.suffix in SUFFIXES:
        return SUFFIXES[path.suffix]
    with path.open("rb") as file:
        first_line = file.readline(200)
    for interpreter, name in INTERPRETERS.items():
        if re.match(rb"#!.*[/ ]" + interpreter + rb"\s", first_line):
            return name
    return ""


def files_to_check() -> dict[str, list[str]]:
    """Returns the paths of the files that are not exempt, by language."""
    exempt = {line for line in EXEMPT.read_text().splitlines() if not line.startswith("#")}
    stale = sorted(name for name in exempt if not Path(name).is_file())
    if stale:
        sys.exit(f"{EXEMPT} lists files that do not exist; update or remove them: {' '.join(stale)}")
    found: dict[str, list[str]] = {}
    for directory, subdirectories, names in os.walk("."):
        skipped = SKIPPED_ANYWHERE | SKIPPED_AT_ROOT if directory == "." else SKIPPED_ANYWHERE
        subdirectories[:] = sorted(set(subdirectories) - skipped)
        for path in (Path(directory, name) for name in sorted(names)):
            if path.is_file() and not path.is_symlink() and str(path) not in exempt:
                found.setdefault(language(path), []).append(str(path))
    return found


def without_tests(paths: list[str]) -> list[str]:
    return [path for path in paths if not re.search(r"(^|/)(src/test/|test_[^/]*$)", path)]


def write_tsconfig(paths: list[str], modules: Path) -> str:
    """Writes a project that checks the JSDoc types of `paths`, and returns its file name."""
    project = WORK / "tsconfig.json"
    options = {
        "allowJs": True, "checkJs": True, "noEmit": True, "strict": True, "skipLibCheck": True,
        "target": "es2022", "module": "preserve", "moduleDetection": "force",
        "paths": {"*": [f"{modules}/*"]}, "typeRoots": [f"{modules}/@types"], "types": ["node"],
    }
    project.write_text(json.dumps({"compilerOptions": options, "files": [str(ROOT / path) for path in paths]}))
    return str(project)


def available(tool: str) -> bool:
    """Returns whether the tool is installed. If it is not, its check is listed as not run."""
    return subprocess.run(["scripts/needs.sh", "require", tool, "make lint"]).returncode == 0


def check(command: list[str], paths: list[str]) -> bool:
    """Runs a tool on the files, if there are any, and returns whether it passed."""
    return not paths or not available(command[0]) or subprocess.run(command + paths).returncode == 0


def check_javascript_types(paths: list[str], modules: Path) -> bool:
    """Runs tsc. It also reports errors in the exempt files that `paths` import; those are ignored."""
    if not paths or not available("tsc"):
        return True
    result = subprocess.run(["tsc", "--pretty", "false", "--project", write_tsconfig(paths, modules)],
                            stdout=subprocess.PIPE, text=True)
    exempt = set(EXEMPT.read_text().splitlines())
    reported = [error for error in re.split(r"\n(?=\S)", result.stdout.strip()) if error]
    errors = [error for error in reported if error.partition("(")[0] not in exempt]
    for error in errors:
        print(error, flush=True)
    return result.returncode == 0 or (bool(reported) and not errors)


def main() -> None:
    os.chdir(ROOT)
    # NODE_PATH lets the ESLint configuration load its packages from outside the checkout.
    modules = next((path for path in Path(shutil.which("eslint") or "").resolve().parents if path.name == "node_modules"), ROOT)
    os.environ["NODE_PATH"] = str(modules)
    WORK.mkdir(parents=True, exist_ok=True)
    found = files_to_check()
    python, shell, javascript, workflows = (found.get(name, []) for name in ("python", "shell", "javascript", "workflow"))
    mypy = ["mypy", "--disallow-untyped-defs", "--disallow-incomplete-defs", "--follow-imports=silent", "--no-error-summary",
            f"--cache-dir={WORK}/mypy"]
    passed = {
        "flake8": check(["flake8", "--max-line-length=140"], python),
        "mypy": check(mypy + ["--scripts-are-modules"], without_tests(python)),
        "shellcheck": check(["shellcheck", "--external-sources"], shell),
        "eslint": check(["eslint", "--max-warnings=0", "--config=scripts/lint/eslint.config.cjs"], javascript),
        "tsc": check_javascript_types(without_tests(javascript), modules),
        "actionlint": check(["actionlint"], workflows),
    }
    failed = [tool for tool, ok in passed.items() if not ok]
    if failed:
        sys.exit(f"Lint failed: {', '.join(failed)}")
    print(f"Lint passed: {len(python)} Python, {len(shell)} shell, {len(javascript)} JavaScript and {len(workflows)} workflow files.")


if __name__ == "__main__":
    main()
