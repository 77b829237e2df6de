# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""interface.py UNIT FLAG...: prints the public interface of the headers that UNIT includes, as libclang reads it.

The interface is a set of facts, such as a field's type or an argument's default. A compatible change only adds facts.
Everything in the namespaces patina and testkit is public, unless it is private or in a namespace `detail`.
The JSON names headers as an #include does, and has:

  facts      for each header, those that it states
  includes   for each header, those that it includes
  symbols    for each function that no header defines, its fact and the name by which it is linked

The flag -DSKIP_BODIES saves time, but then `symbols` also has the functions that headers define.
"""

import collections
import functools
import json
import os
import re
import sys
from typing import Iterator, Optional

from clang.cindex import AccessSpecifier, Cursor, CursorKind, Diagnostic, Index, TranslationUnit, Type  # type: ignore

CLASSES = {"STRUCT_DECL", "CLASS_DECL", "UNION_DECL", "CLASS_TEMPLATE", "CLASS_TEMPLATE_PARTIAL_SPECIALIZATION"}
FUNCTIONS = {"FUNCTION_DECL", "CXX_METHOD", "CONSTRUCTOR", "CONVERSION_FUNCTION", "FUNCTION_TEMPLATE"}
CONCEPT_KIND = 604


def kind_of(cursor: Cursor) -> str:
    try:
        return str(cursor.kind.name)
    except ValueError:  # the bindings of clang 16 lack some kinds of C++20
        return "CONCEPT_DECL" if cursor._kind_id == CONCEPT_KIND else "UNKNOWN"


def is_offered(cursor: Cursor) -> bool:
    return bool(cursor.access_specifier != AccessSpecifier.PRIVATE and cursor.availability.name != "NOT_AVAILABLE")


def spell(type_: Type) -> str:
    # libclang's name for an unnamed type contains the type's source location, which is removed here.
    return re.sub(r" at /[^)]*", "", type_.get_canonical().spelling)


def default_of(cursor: Cursor) -> str:
    """The initialiser as it is written, so a new spelling of the same value counts as a change."""
    tokens = [token.spelling for token in cursor.get_tokens() if token.kind.name != "COMMENT"]
    start = next((at for at, token in enumerate(tokens) if token in ("=", "{")), len(tokens))
    return re.sub(r"(?<=\d)'(?=\d)", "", " ".join(tokens[start:]).removeprefix("= "))


def function_facts(cursor: Cursor, name: str) -> Iterator[str]:
    """Yields the facts about a function: its default arguments, and each way to call it. For example, f(int, int = 0)
    can be called as f(int) and as f(int, int). The last fact has all parameters.
    """
    parameters = [child for child in cursor.get_children() if kind_of(child) == "PARM_DECL"]
    types = [spell(parameter.type) for parameter in parameters]
    qualifiers = " static" * cursor.is_static_method() + " const" * cursor.is_const_method()
    for count, default in enumerate([*map(default_of, parameters), None]):
        if default:
            yield f"{name}({', '.join(types[:count + 1])} = {default})"
        if default != "":
            call = f"{name}({', '.join(types[:count])}){qualifiers}"
            if cursor.is_virtual_method():
                yield f"{call} is virtual"
            if cursor.is_converting_constructor():
                yield f"{call} is implicit"
            yield f"{call} -> {spell(cursor.result_type)}"


def class_facts(cursor: Cursor, name: str) -> Iterator[str]:
    members = list(cursor.get_children())
    yield f"{name} is a class with the pure methods {sorted(m.spelling for m in members if m.is_pure_virtual_method())}"
    fields = [member for member in members if kind_of(member) == "FIELD_DECL"]
    if all(field.access_specifier == AccessSpecifier.PUBLIC for field in fields):  # users may rely on their order
        yield from (f"{name}::{field.spelling} is field {at}" for at, field in enumerate(fields))


def address_facts(cursor: Cursor, name: str) -> Iterator[str]:
    """Yields a fact for a method that has no overload, not even a private one. Users can write `&Class::method` without
    a cast only for such a method, so a new overload would break their code.
    """
    members = [member for member in cursor.get_children() if kind_of(member) in ("CXX_METHOD", "FUNCTION_TEMPLATE")]
    overloads = collections.Counter(member.spelling for member in members)
    for member in members:
        if overloads[member.spelling] == 1 and kind_of(member) == "CXX_METHOD" and is_offered(member):
            yield f"{name}::{member.spelling} has no overload"


def facts_of(cursor: Cursor, name: str) -> Iterator[str]:
    kind = kind_of(cursor)
    if kind in FUNCTIONS:
        yield from function_facts(cursor, name)
    elif kind in CLASSES and cursor.is_definition():
        yield from class_facts(cursor, name)
        yield from address_facts(cursor, name)
    elif kind in ("FIELD_DECL", "VAR_DECL", "TEMPLATE_TYPE_PARAMETER", "TEMPLATE_NON_TYPE_PARAMETER"):
        if not kind.startswith("TEMPLATE"):
            yield f"{name}: {spell(cursor.type)}"
        default = default_of(cursor)
        if default or kind == "FIELD_DECL":
            yield f"{name} = {default or '{ }'}"
    elif kind == "ENUM_CONSTANT_DECL":
        yield f"{name} = {cursor.enum_value}"
    elif kind in ("TYPE_ALIAS_DECL", "TYPEDEF_DECL"):
        yield f"{name} names {spell(cursor.underlying_typedef_type)}"
    elif kind == "CXX_BASE_SPECIFIER":
        yield f"{name.removesuffix('::' + cursor.spelling)} derives from {spell(cursor.type)}"
    elif kind == "ENUM_DECL" and cursor.is_definition():
        yield f"{name} is declared"
        yield f"{name} has {sum(kind_of(each) == 'ENUM_CONSTANT_DECL' for each in cursor.get_children())} cases"
    elif kind in ("ENUM_DECL", "CONCEPT_DECL", "USING_DECLARATION", "TYPE_ALIAS_TEMPLATE_DECL"):
        yield f"{name} is declared"


def public_declarations(parent: Cursor, scope: str) -> Iterator[tuple[Cursor, str]]:
    for cursor in parent.get_children():
        kind = kind_of(cursor)
        if kind == "FRIEND_DECL":
            yield from public_declarations(cursor, scope)
        if not is_offered(cursor):
            continue
        if kind_of(parent) == "NAMESPACE" and cursor.semantic_parent and kind_of(cursor.semantic_parent) in CLASSES:
            continue  # a member's definition outside its class
        name = f"{scope}::{re.sub(r' at /[^)]*', '', cursor.spelling)}"
        yield cursor, name
        if kind in CLASSES or kind == "ENUM_DECL" or (kind == "NAMESPACE" and cursor.spelling != "detail"):
            yield from public_declarations(cursor, name)


def main(source: str, *flags: str) -> None:
    options = TranslationUnit.PARSE_DETAILED_PROCESSING_RECORD
    if "-DSKIP_BODIES" in flags:
        options |= TranslationUnit.PARSE_SKIP_FUNCTION_BODIES
    unit = Index.create().parse(source, ["-std=c++20", "-w", *flags], options=options)
    errors = [str(each) for each in unit.diagnostics if each.severity >= Diagnostic.Error]
    if errors:
        sys.exit("\n".join(errors))
    folders = sorted((flag[2:] + "/" for flag in flags if flag.startswith("-I")), key=len, reverse=True)

    @functools.cache
    def header_at(path: str) -> Optional[str]:
        return next((os.path.normpath(path[len(folder):]) for folder in folders if path.startswith(folder)), None)

    facts, includes, symbols = collections.defaultdict(list), collections.defaultdict(list), {}
    for top in unit.cursor.get_children():
        header = header_at(str(top.location.file))
        if header is None:
            continue
        if top.kind == CursorKind.INCLUSION_DIRECTIVE:
            includes[header].append(header_at(top.get_included_file().name))
        elif top.kind == CursorKind.MACRO_DEFINITION:
            facts[header].append(f"{top.spelling} is a macro")
        elif top.kind == CursorKind.NAMESPACE and top.spelling in ("patina", "testkit"):
            for cursor, name in public_declarations(top, top.spelling):
                facts[header] += facts_of(cursor, name)
                if kind_of(cursor) in FUNCTIONS and cursor.get_definition() is None and cursor.mangled_name:
                    if not cursor.is_pure_virtual_method() and not cursor.is_default_method():
                        symbols[facts[header][-1]] = cursor.mangled_name
    json.dump({"facts": facts, "includes": includes, "symbols": symbols}, sys.stdout)


if __name__ == "__main__":
    main(*sys.argv[1:])
