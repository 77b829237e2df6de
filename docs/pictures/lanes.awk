# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# Turns the output of `./grade show TEST --text` for a simulated run into an SVG: a lane for each node, a row for each
# timeout and delivery, and an arrow from the row in which a delivered message was sent. `sh grader/tests/pytest.sh
# course -k picture --rewrite` makes failing-run.svg with it.

function escaped(text) { gsub(/&/, "\\&amp;", text); gsub(/</, "\\&lt;", text); gsub(/>/, "\\&gt;", text); return text }
function x_of(node) { return 430 + 85 * substr(node, 2) }
function label(class, x, at, text) {
  body = body sprintf("<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>\n", class, x, at, escaped(text))
}
# Arrows are curved, because a straight one would run through the dots of a broadcast's earlier deliveries, and seem to
# start there.
function arrow(class, from_x, from_y, to_x, to_y) {
  body = body sprintf("<path class=\"arrow %s\" d=\"M%d %dQ%d %d %d %d\"/>\n", class, from_x, from_y,
                      (from_x + 3 * to_x) / 4, from_y, to_x, to_y)
}

BEGIN { y = 62 }
NR == 1 { title = $1 " " $2 }
/^(rule|broke): / { rule = $0; sub(/\. .*/, ".", rule) }
/It failed here: / { failure = $0; sub(/.*: /, "", failure) }

/^(>>)? +[0-9]+\. / {
  class = sub(/^>>/, "") ? "bad" : ""
  node = substr($4, 1, 2)
  peer = substr($7, 1, 2)
  if ($5 == "starts") { lanes[++count] = node; next }
  if ($5 == "sends") { sent[node, peer] = row[node]; next }
  row[node] = y += 32
  words = $0
  sub(/^.* ms +/, "", words); sub(/ (\[|last ).*/, "", words); sub(/ [0-9]>[0-9]/, "", words)
  label(class, 16, y + 5, sprintf("%s%d ms: %s", class ? ">> " : "", $2, words))
  if ($5 == "gets") arrow(class, x_of(peer), sent[peer, node], x_of(node), y)
  body = body sprintf("<circle class=\"%s\" cx=\"%d\" cy=\"%d\" r=\"3\"/>\n", class, x_of(node), y)
  if (match($0, /vote [0-9]/)) label("state", x_of(node) - 44, y - 4, substr($0, RSTART, RLENGTH))
}

END {
  if (failure == "") { print "lanes.awk: this run did not fail" >"/dev/stderr"; exit 1 }
  width = x_of("n" count) + 70
  printf "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" font-family=\"sans-serif\">\n", width, y + 90
  print "<style>svg { --paper: #fff; --ink: #1f2328; --rule: #8c959f; --bad: #cf222e; font-size: 15px }"
  print "@media (prefers-color-scheme: dark) { svg { --paper: #0d1117; --ink: #e6edf3; --bad: #ff7b72 } }"
  print "rect { fill: var(--paper) } text, circle, marker { fill: var(--ink) } .bad { fill: var(--bad); font-weight: bold }"
  print ".state { font-size: 13px } .lane { stroke: var(--rule) } .arrow { fill: none; stroke: var(--ink); marker-end: url(#head) }"
  print ".arrow.bad { fill: none; stroke: var(--bad); stroke-width: 2 }</style>"
  print "<marker id=\"head\" refX=\"13\" refY=\"4\" markerWidth=\"10\" markerHeight=\"8\" markerUnits=\"userSpaceOnUse\""
  print " orient=\"auto\"><path d=\"M0 0L10 4L0 8z\"/></marker><rect width=\"100%\" height=\"100%\"/>"
  for (i = 1; i <= count; ++i) {
    printf "<path class=\"lane\" d=\"M%d 70V%d\"/>\n", x_of(lanes[i]), y + 16
    label("", x_of(lanes[i]) - 8, 60, lanes[i])
  }
  label("bad", 16, 28, title)
  label("bad", 16, y + 48, "This is not true: " failure)
  label("", 16, y + 72, rule)
  printf "%s</svg>\n", body
}
