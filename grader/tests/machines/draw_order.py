# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""Finds C++ expressions whose random draws happen in an order that the compiler may choose.

The scan reads tokens and knows no types. A draw is a call of a method of base::Random, a call that is given a
generator, or a call of a function or named lambda whose body draws.
"""

import re
from collections import namedtuple

TOKEN = re.compile(r"""(?P<skip>//[^\n]*|/\*.*?\*/|\#[^\n]*|\s+)|R"(\w*)\(.*?\)\2"|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'
                       |\d[\w.']*|\w+|::|->|&&|\|\||<<|>>|[-+*/%^&|<>=!]=|.""", re.S | re.X)
GENERATOR = re.compile(r"\b(?:Random|Dice|mt19937\w*)[&*]? +(\w+) ?[=({;,)]")
KEYWORDS = {"if", "for", "while", "switch", "catch", "constexpr", "return", "noexcept", "requires"}

# Operators from the lowest precedence to the highest, and whether C++20 orders their operands.
OPERATORS = [("; , ? : = += -= *= /= %= ^= &= |= && ||".split(), True), ("| ^ & == != < > <= >=".split(), False),
             ("<< >>".split(), True), ("+ - * / %".split(), False)]

# A token, or an opening bracket with all that it encloses.
Node = namedtuple("Node", "text line inside")


def parse(source):
    stack, line = [[]], 1
    for match in TOKEN.finditer(source):
        text = match[0]
        if text in (")", "]", "}") and len(stack) > 1:
            stack.pop()
        elif not match["skip"]:
            stack[-1].append(Node(text, line, []))
            if text in ("(", "[", "{"):
                stack.append(stack[-1][-1].inside)
        line += text.count("\n")
    return stack[0]


def split(nodes, separators):
    parts = [[]]
    for node in nodes:
        if node.text in separators:
            parts.append([])
        else:
            parts[-1].append(node)
    return parts


def is_block(node):
    return node.text == "{" and any(child.text == ";" or is_block(child) for child in node.inside)


def statements(nodes):
    """Splits the nodes into statements, which end after a semicolon, a block, or the condition of if, for or while."""
    start = 0
    for at, node in enumerate(nodes):
        if node.text == ";" or is_block(node) or node.text == "(" and nodes[at - 1].text in ("if", "for", "while"):
            yield nodes[start:at + 1]
            start = at + 1
    yield nodes[start:]


def calls(nodes, into_blocks=False):
    """Yields the receiver, the name and the arguments of each call."""
    for at, node in enumerate(nodes):
        if node.text == "(" and at > 0:
            has_receiver = at > 2 and nodes[at - 2].text in (".", "->")
            yield nodes[at - 3].text if has_receiver else None, nodes[at - 1].text, node.inside
        if node.inside and (into_blocks or not is_block(node)):
            yield from calls(node.inside, into_blocks)


def definitions(nodes):
    """Yields the name of each function and named lambda, and the calls in its body."""
    for statement in statements(nodes):
        if statement and is_block(statement[-1]):
            names = [name.text for name, after in zip(statement, statement[1:]) if after.text in ("(", "=")]
            if names and names[0].isidentifier() and names[0] not in KEYWORDS:
                yield names[0], list(calls(statement[-1].inside, into_blocks=True))
    for node in nodes:
        if node.inside:
            yield from definitions(node.inside)


class Source:
    def __init__(self, text):
        self.nodes = parse(text)
        self.generators = {"random", "random_", *GENERATOR.findall(text)}
        self.definitions = list(definitions(self.nodes))
        self.helpers = set()
        self.learn(set())

    def learn(self, helpers):
        """Extends the set of functions that are known to make random draws. Adds `helpers`, which come from other
        files, and then every function of this file that draws, directly or through another function.
        """
        self.helpers |= helpers
        while found := self.own_helpers() - self.helpers:
            self.helpers |= found

    def own_helpers(self):
        return {name for name, body in self.definitions if any(self.is_draw(*call) for call in body)}

    def is_draw(self, receiver, name, arguments):
        # x.begin(), x.end() and x.size() are a container's methods, even if a drawing function has the same name.
        if receiver is not None and name in ("begin", "end", "size"):
            return False
        return (receiver in self.generators or name in self.generators or name in self.helpers
                or receiver is not None and name in ("below", "between", "chance")
                or any(len(part) == 1 and part[0].text in self.generators for part in split(arguments, [","])))

    def several_draw(self, parts):
        return len(parts) > 1 and sum(any(self.is_draw(*call) for call in calls(part)) for part in parts) > 1

    def has_unordered_operands(self, nodes, level=0):
        if level == len(OPERATORS) or len(nodes) < 2:
            return False
        operators, is_ordered = OPERATORS[level]
        parts = split(nodes, operators)
        return (not is_ordered and self.several_draw(parts)
                or any(self.has_unordered_operands(part, level + 1) for part in parts))

    def unordered_lines(self):
        return sorted(set(self.scan(self.nodes)))

    def scan(self, nodes):
        yield from (statement[0].line for statement in statements(nodes) if self.has_unordered_operands(statement))
        for at, node in enumerate(nodes):
            if node.text == "(" and nodes[at - 1].text not in KEYWORDS and self.several_draw(split(node.inside, [","])):
                yield node.line
            if node.inside:
                yield from self.scan(node.inside)
