"""Bar charts as Vega-Lite specifications, and their conversion to SVG."""
import json
import shutil
import subprocess
from collections.abc import Sequence
from typing import Any

from .programs import HOME
from .results import Row
from .tables import number

Spec = dict[str, Any]
LabelledRows = Sequence[tuple[str, Row]]

NPM_PACKAGES = ["vega@6.2.0", "vega-lite@6.3.1"]
NPM_PREFIX = HOME / "target/bench/charts"
RENDERER = NPM_PREFIX / "node_modules/.bin/vl2svg"
LABEL_PIXELS = 320
# From the Okabe-Ito palette, which colour-blind readers can distinguish. Vedette has the first.
COLOURS = ["#0072b2", "#e69f00", "#999999", "#009e73", "#cc79a7"]


def grouped(title: str, values: list[Spec], servers: Sequence[str], layers: list[Spec]) -> Spec:
    """Returns a chart with one group of horizontal bars per label, and one bar per server."""
    colours = [COLOURS[index % len(COLOURS)] for index in range(len(servers))]
    layers[0]["encoding"]["color"] = {"field": "server", "scale": {"domain": list(servers), "range": colours}}
    position = {"y": {"field": "label", "type": "nominal", "sort": list(dict.fromkeys(value["label"] for value in values)), "title": None,
                      "scale": {"paddingInner": 0.25}},
                "yOffset": {"field": "server", "type": "nominal", "sort": list(servers)}}
    for layer in layers:
        layer["encoding"] |= position
    return {
        "title": title, "data": {"values": values}, "layer": layers, "width": 400, "height": {"step": 13, "for": "offset"},
        # Without a browser, Vega overestimates the width of text, so the margins are fixed.
        "background": "white", "autosize": "none", "padding": {"left": LABEL_PIXELS, "top": 66, "right": 16, "bottom": 8},
        "config": {"font": "Helvetica, Arial, sans-serif", "view": {"stroke": None}, "text": {"fontSize": 11},
                   "title": {"anchor": "start", "frame": "group", "dx": 12 - LABEL_PIXELS, "fontSize": 14, "offset": 10},
                   "legend": {"orient": "top", "offset": 10, "title": None, "labelFontSize": 12},
                   "axisY": {"labelLimit": 0, "labelFontSize": 12, "labelPadding": 10, "ticks": False, "domain": False}},
    }


def value_chart(title: str, rows: LabelledRows, servers: Sequence[str]) -> Spec:
    """Draws each server's median as a bar, and its range as a line. Each group has its own scale."""
    values = []
    for label, row in rows:
        longest = max(value for server in servers for value in row.values(server)) or 1
        values += [{"label": label, "server": server, "median": row.median(server) / longest, "text": number(row.median(server)),
                    "least": min(row.values(server)) / longest, "most": max(row.values(server)) / longest} for server in servers]
    x = {"type": "quantitative", "scale": {"domain": [0, 1.15], "nice": False}, "axis": None}
    return grouped(title, values, servers, [
        {"mark": {"type": "bar"}, "encoding": {"x": {"field": "median", **x}}},
        {"mark": {"type": "rule"}, "encoding": {"x": {"field": "least", **x}, "x2": {"field": "most"}}},
        {"mark": {"type": "text", "align": "left", "dx": 4}, "encoding": {"x": {"field": "most", **x}, "text": {"field": "text"}}}])


def install_renderer() -> None:
    if not RENDERER.exists():
        command = ["npm", "install", "--silent", "--ignore-scripts", "--prefix", str(NPM_PREFIX), *NPM_PACKAGES]
        if not shutil.which("npm") or subprocess.run(command).returncode != 0:
            raise SystemExit(f"Cannot install {' and '.join(NPM_PACKAGES)}, which draw the charts. Check npm and the network.")


def render(spec: Spec) -> str:
    install_renderer()
    done = subprocess.run([RENDERER], input=json.dumps(spec), stdout=subprocess.PIPE, encoding="utf-8")
    if done.returncode != 0 or "<svg" not in done.stdout:
        raise SystemExit(f"Vega-Lite could not draw the chart '{spec['title']}'.")
    return done.stdout.strip() + "\n"
