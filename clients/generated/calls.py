"""Writes the parameters for each read operation. Their values come from the running cluster.

The output is a list of `{"operation", "path", "parameters"}` in the file given as argument. Streams are omitted,
because no generated client supports them.
"""

import json
import sys
import urllib.parse

from resources import ask, create


def calls():
    known = create()
    for path, item in ask("/openapi.json")["paths"].items():
        operation = item.get("get")
        if not operation or operation.get("x-arsenal-stream"):
            continue
        parts = path.split("/")
        names = {part.strip("{}"): known[before] for before, part in zip(parts, parts[1:]) if part.startswith("{")}
        filled = "/".join(urllib.parse.quote(str(names.get(part.strip("{}"), part))) for part in parts)
        if any(parameter.get("name") == "baseline" for parameter in operation["parameters"]):
            # A resource is compared with itself.
            names["baseline"] = names["id"]
            filled += "?" + urllib.parse.urlencode({"baseline": names["id"]})
        yield {"operation": operation["operationId"], "path": filled, "parameters": names}


if __name__ == "__main__":
    with open(sys.argv[1], "w") as file:
        json.dump(list(calls()), file, indent=1)
