"""Calls every read operation through the client of openapi-python-client, which parses the answers.

    openapi_python_client.py CALLS FOLDER       FOLDER contains the package `arsenal`
"""

import importlib
import json
import keyword
import os
import pathlib
import re
import sys

calls, folder = sys.argv[1:]
sys.path.insert(0, folder)
arsenal = importlib.import_module("arsenal")
client = arsenal.AuthenticatedClient(base_url=os.environ["ARSENAL_URL"], token=os.environ["ARSENAL_TOKEN"])
modules = {path.stem: path for path in pathlib.Path(folder, "arsenal", "api").glob("*/*.py")}


def call(operation, parameters):
    module = modules[re.sub(r"\W", "_", operation)]
    module = importlib.import_module(f"arsenal.api.{module.parent.name}.{module.stem}")
    parameters = {f"{name}_" if keyword.iskeyword(name) else name: value for name, value in parameters.items()}
    answer = module.sync_detailed(client=client, **parameters)
    if answer.status_code != 200 or answer.parsed is None:
        raise ValueError(f"{answer.status_code}: {answer.content[:300]!r}")


failed = 0
for each in json.load(open(calls)):
    try:
        call(each["operation"], each["parameters"])
    except Exception as error:  # any error means that the client does not work
        failed += 1
        print(f"{each['operation']}: {type(error).__name__}: {str(error)[:600]}")
print(f"{len(json.load(open(calls))) - failed} operations were parsed")
sys.exit(failed > 0)
