"""Prints what a module, or its stub, offers: classes, their methods and the names of their arguments."""

import ast
import json
import sys

shape = {}
for node in ast.parse(open(sys.argv[1], encoding="utf-8").read()).body:
    if not isinstance(node, ast.ClassDef) or node.name.startswith("_"):
        continue
    methods = {
        each.name: [argument.arg for argument in each.args.args]
        for each in node.body
        if isinstance(each, ast.FunctionDef) and (each.name == "__init__" or not each.name.startswith("_"))
    }
    if node.decorator_list:
        # A dataclass: its fields are its arguments.
        methods["__init__"] = ["self"] + [each.target.id for each in node.body if isinstance(each, ast.AnnAssign)]
    shape[node.name] = methods
print(json.dumps(shape))
