"""Calls every read operation through the Python client of openapi-generator, which parses the answers.

    openapi_generator.py CALLS FOLDER       FOLDER contains the package `arsenal`
"""

import importlib
import inspect
import json
import keyword
import os
import sys

calls, folder = sys.argv[1:]
sys.path.insert(0, folder)
arsenal = importlib.import_module("arsenal")

configuration = arsenal.Configuration(host=os.environ["ARSENAL_URL"], access_token=os.environ["ARSENAL_TOKEN"])
client = arsenal.ApiClient(configuration)
apis = [api(client) for name, api in inspect.getmembers(arsenal, inspect.isclass) if name.endswith("Api")]


def call(operation, parameters):
    name = operation.replace(".", "_")
    method = next(getattr(api, name) for api in apis if hasattr(api, name))
    method(**{f"var_{name}" if keyword.iskeyword(name) else name: value for name, value in parameters.items()})


failed = 0
for each in json.load(open(calls)):
    try:
        call(each["operation"], each["parameters"])
    except Exception as error:  # any error means that the client does not work
        failed += 1
        print(f"{each['operation']}: {type(error).__name__}: {str(error)[:600]}")
print(f"{len(json.load(open(calls))) - failed} operations were parsed")
sys.exit(failed > 0)
