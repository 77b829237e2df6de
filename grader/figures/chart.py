# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Draws a bar chart, with gnuplot, of a lab's times divided by those of well-known other implementations (peers)."""

import subprocess
from pathlib import Path

from measure import Result

PEERS = {"02": ("rust", "crossbeam", "rayon", "tokio"), "05": ("etcd", "redis")}

SCRIPT = """
set terminal pngcairo noenhanced size 900,{height} font "sans,10"
set title "Our {clock}, divided by the peer's"
set xlabel "Left of 1, ours is faster. Log scale; whiskers are quartiles."
set logscale x 2
set xtics nomirror
set ytics scale 0
set xrange [*<0.5:2<*]
set yrange [{count}:-1]
set border 1
set grid xtics
unset key
set arrow from 1, graph 0 to 1, graph 1 nohead front
$rows << END
{rows}
END
plot $rows using 3:0:(1):3:($0-0.3):($0+0.3):($3 > 1 ? 0xc9702a : 0x2a8c82):yticlabels(1) \\
       with boxxyerror fillstyle solid linecolor rgb variable, \\
     $rows using 3:0:2:4 with xerrorbars pointtype 0 linecolor "black"
"""


def draw(result: Result, picture: Path) -> None:
    rows = [f'"{row["title"]} ({side})" {" ".join(map(str, peer["ratio"]))}'
            for side in PEERS[result["lab"]] for row in result["rows"] for peer in row["peers"] if peer["side"] == side]
    clock = "CPU time" if all(row["time"] == "cpu" for row in result["rows"]) else "time"
    script = SCRIPT.format(clock=clock, height=130 + 24 * len(rows), count=len(rows), rows="\n".join(rows))
    picture.write_bytes(subprocess.run(["gnuplot"], input=script.encode(), stdout=subprocess.PIPE, check=True).stdout)
