"""Bar charts as Vega-Lite specifications, and their conversion to SVG."""
import json
import math
import shutil
import subprocess
from collections.abc import Sequence
from typing import Any

from .programs import HOME, OURS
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


def grouped(title: str, values: list[Spec], servers: Sequence[str], shown: Sequence[str], layers: list[Spec], bottom: int = 8) -> Spec:
    """Returns a chart with one group of horizontal bars per label, and one bar per shown server."""
    colours = [COLOURS[servers.index(server) % len(COLOURS)] for server in shown]
    layers[0]["encoding"]["color"] = {"field": "server", "scale": {"domain": list(shown), "range": colours}}
    position = {"y": {"field": "label", "type": "nominal", "sort": list(dict.fromkeys(value["label"] for value in values)), "title": None,
                      "scale": {"paddingInner": 0.25}},
                "yOffset": {"field": "server", "type": "nominal", "sort": list(shown)}}
    for layer in layers:
        if layer["mark"]["type"] != "rule":
            layer["encoding"] |= position
    return {
        "title": title, "data": {"values": values}, "layer": layers, "width": 400, "height": {"step": 13, "for": "offset"},
        # Without a browser, Vega overestimates the width of text, so the margins are fixed.
        "background": "white", "autosize": "none", "padding": {"left": LABEL_PIXELS, "top": 66, "right": 16, "bottom": bottom},
        "config": {"font": "Helvetica, Arial, sans-serif", "view": {"stroke": None}, "text": {"fontSize": 11},
                   "title": {"anchor": "start", "frame": "group", "dx": 12 - LABEL_PIXELS, "fontSize": 14, "offset": 10},
                   "legend": {"orient": "top", "offset": 10, "title": None, "labelFontSize": 12},
                   "axisY": {"labelLimit": 0, "labelFontSize": 12, "labelPadding": 10, "ticks": False, "domain": False}},
    }


def ratio_chart(title: str, rows: LabelledRows, peers: Sequence[str]) -> Spec:
    """Draws Vedette / peer as bars that start at 1, so that losses point to the left."""
    ratios = [(label, peer, ratio) for label, row in rows for peer in peers if (ratio := row.ratio(peer)) is not None]
    values = [{"label": label, "server": peer, "ratio": ratio, "end": max(ratio, 1), "text": f"{ratio:.2f}"}
              for label, peer, ratio in ratios]
    domain = [min(0.75, *(ratio - 0.05 for *_, ratio in ratios)), max(1.25, *(ratio + 0.15 for *_, ratio in ratios))]
    x = {"type": "quantitative", "scale": {"domain": domain, "zero": False, "nice": False},
         "axis": {"title": "Vedette / peer", "tickCount": 6, "gridColor": "#eeeeee"}}
    return grouped(title, values, [OURS, *peers], peers, [
        {"mark": {"type": "bar"}, "encoding": {"x": {"field": "ratio", **x}, "x2": {"datum": 1}}},
        {"mark": {"type": "text", "align": "left", "dx": 4}, "encoding": {"x": {"field": "end", **x}, "text": {"field": "text"}}},
        {"mark": {"type": "rule"}, "data": {"values": [{"level": 1}]}, "encoding": {"x": {"field": "level", **x}}}], bottom=44)


def value_chart(title: str, rows: LabelledRows, servers: Sequence[str]) -> Spec:
    """Draws each server's median. Each group has its own scale, because the groups differ by orders of magnitude."""
    values = []
    for label, row in rows:
        medians = {server: row.median(server) for server in servers}
        longest = max((median for median in medians.values() if math.isfinite(median)), default=0) or 1
        values += [{"label": label, "server": server, "length": min(1, median / longest), "text": number(median)}
                   for server, median in medians.items()]
    x = {"field": "length", "type": "quantitative", "scale": {"domain": [0, 1.12], "nice": False}, "axis": None}
    return grouped(title, values, servers, servers, [
        {"mark": {"type": "bar"}, "encoding": {"x": x}},
        {"mark": {"type": "text", "align": "left", "dx": 4}, "encoding": {"x": x, "text": {"field": "text"}}}])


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
