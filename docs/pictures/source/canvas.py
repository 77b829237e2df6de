# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""The shapes of the book's pictures, and their common look.

A picture is 400 units wide and its text 13 high, so it is legible on a phone. Leave room for DejaVu Sans, which is
wider than other systems' fonts. A tone is a colour of grader/report/pages/base.css, and always goes with a word.
"""

import math
import re
from html import escape
from pathlib import Path

WIDTH = 400
LINE_HEIGHT = 17
TONES = ("faint", "good", "warn", "bad", "info")
COLOURS = ("card", "ink", "rule", *TONES, *(f"{tone}-wash" for tone in TONES))
STYLE_SHEET = Path(__file__).resolve().parents[3] / "grader/report/pages/base.css"
SHAPES = """text { font: 13px system-ui, sans-serif; fill: var(--tone); text-anchor: middle }
.start { text-anchor: start } .end { text-anchor: end } .bold { font-weight: 600 }
.title { font-size: 15px } .mono { font-family: ui-monospace, Menlo, Consolas, monospace }
rect { fill: var(--wash); stroke: var(--tone) } path { fill: none; stroke: var(--tone); stroke-width: 1.5 }
.solid { fill: var(--tone); stroke: none } .dashed { stroke-dasharray: 4 3 } rect.dashed { fill: var(--card) }
.ink { --tone: var(--ink) } .card { --tone: var(--card) } .rule { --tone: var(--rule); --wash: var(--card) }"""


def style() -> str:
    """Returns the CSS. A picture has its own background, so it stays legible even if the page's theme (light or dark)
    differs from the browser's."""
    light, dark = ("; ".join(f"--{name}: {value}" for name, value in re.findall(r"--([\w-]+): (#\w+)", theme)
                             if name in COLOURS)
                   for theme in re.findall(r":root \{(.*?)\}", STYLE_SHEET.read_text(), re.S)[:2])
    tones = "\n".join(f".{tone} {{ --tone: var(--{tone}); --wash: var(--{tone}-wash) }}" for tone in TONES)
    return f"svg {{ {light} }}\n@media (prefers-color-scheme: dark) {{ svg {{ {dark} }} }}\n{SHAPES}\n{tones}"


class Canvas:
    """An SVG picture. The methods' argument `look` is a string of CSS classes: a tone (a colour), and optionally start,
    end, bold, mono or dashed."""

    def __init__(self, title: str, height: int) -> None:
        self.title, self.height = title, height
        self.shapes = [f'<rect class="rule" x="0.5" y="0.5" width="{WIDTH - 1}" height="{height - 1}" rx="8"/>']
        self.text(16, 24, title, "ink start bold title")

    def svg(self) -> str:
        return "\n".join([
            f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {self.height}" '
            f'width="{WIDTH * 1.2:g}" height="{self.height * 1.2:g}" role="img">',
            f"<title>{escape(self.title)}</title>", f"<style>{style()}</style>", *self.shapes, "</svg>\n"])

    def text(self, x: float, y: float, text: str, look: str = "ink") -> None:
        """Draws text that may have several lines. The block of lines is centred vertically on y."""
        lines = text.splitlines()
        for number, line in enumerate(lines):
            baseline = y + 4.5 + LINE_HEIGHT * (number - (len(lines) - 1) / 2)
            self.shapes.append(f'<text class="{look}" x="{x:g}" y="{baseline:g}">{escape(line, quote=False)}</text>')

    def box(self, x: float, y: float, width: float, height: float, text: str = "", look: str = "faint") -> None:
        self.shapes.append(f'<rect class="{look}" x="{x:g}" y="{y:g}" width="{width:g}" height="{height:g}" rx="4"/>')
        self.text(x + width / 2, y + height / 2, text, look)

    def cells(self, x: float, y: float, width: float, texts: list[str], look: str = "faint") -> None:
        """A row of boxes, one every `width` units."""
        for number, text in enumerate(texts):
            self.box(x + number * width, y, width - 4, 28, text, look)

    def line(self, *points: tuple[float, float], look: str = "ink") -> None:
        self.shapes.append(f'<path class="{look}" d="M{"L".join(f"{x:.4g} {y:.4g}" for x, y in points)}"/>')

    def arrow(self, *points: tuple[float, float], look: str = "ink") -> None:
        (from_x, from_y), (x, y) = points[-2:]
        angle = math.degrees(math.atan2(y - from_y, x - from_x))
        shaft = 1 - 6 / math.hypot(x - from_x, y - from_y)
        self.line(*points[:-1], (from_x + (x - from_x) * shaft, from_y + (y - from_y) * shaft), look=look)
        self.shapes.append(f'<path class="{look} solid" d="M0 0L-9 4V-4z" '
                           f'transform="translate({x:g} {y:g}) rotate({angle:.0f})"/>')

    def cross(self, x: float, y: float) -> None:
        self.line((x - 6, y - 6), (x + 6, y + 6), look="bad")
        self.line((x - 6, y + 6), (x + 6, y - 6), look="bad")

    def step(self, number: int, y: float, text: str) -> None:
        """The numbered caption of one frame."""
        self.shapes.append(f'<circle class="ink solid" cx="26" cy="{y:g}" r="10"/>')
        self.text(26, y, str(number), "card bold")
        self.text(44, y, text, "ink start")

    def lanes(self, names: dict[float, str], bottom: float) -> None:
        """Draws the vertical lanes of a sequence diagram. `names` maps each lane's x to its actor's name. Time runs
        downwards."""
        for x, name in names.items():
            self.text(x, 58, name, "ink bold")
            self.line((x, 70), (x, bottom), look="rule")

    def message(self, source_x: float, target_x: float, y: float, label: str, look: str = "info") -> None:
        self.arrow((source_x, y), (target_x, y), look=look)
        self.text((source_x + target_x) / 2, y - 3 - LINE_HEIGHT * len(label.splitlines()) / 2, label, look)
