# shellcheck shell=bash
# Provides the programs that the stages need. All but the packages of apt go into the target folder.

PATH="$PATH:$target/tools/bin"

# skip CHECK NEED: the same as `skip` of arsenal-test-support.
skip() {
    echo "SKIPPED: $1: needs $2" | tee -a "$ARSENAL_SKIPPED"
    [[ "${CI:-}" != true || ",$ARSENAL_CI_LACKS," == *",$2,"* ]]
}

has() {
    command -v "$1" >/dev/null
}

has_python() {
    python3 -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null
}

has_node() {
    has npm && node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)'
}

# by_apt PROGRAM:PACKAGE...: installs the packages of the programs that are missing, but only on a machine of CI.
by_apt() {
    local pair packages=()
    for pair in "$@"; do
        has "${pair%:*}" || packages+=("${pair#*:}")
    done
    [[ "${#packages[@]}" != 0 && "${CI:-}" == true && "$(id -u)" == 0 ]] && has apt-get || return 0
    apt-get update --quiet=2
    DEBIAN_FRONTEND=noninteractive apt-get install --quiet=2 --yes --no-install-recommends "${packages[@]}" >/dev/null
}

# by_pip NAME REQUIREMENT...: makes the virtual environment $target/NAME. Fails if that cannot be done.
by_pip() {
    local venv="$target/$1"
    shift
    [[ "$(cat "$venv/installed" 2>/dev/null)" != "$*" ]] || return 0
    has_python && python3 -m venv "$venv" &&
        "$venv/bin/pip" install --quiet --disable-pip-version-check "$@" &&
        echo "$*" >"$venv/installed"
}

# Installs a program that is written in Rust, if it is missing. conda-forge has it compiled, which saves ten minutes.
cargo_tool() {
    has "$1" && return
    if has micromamba && micromamba create --quiet --yes --prefix "$target/$1" --channel conda-forge "$1"; then
        mkdir -p "$target/tools/bin"
        ln -sf "$target/$1/bin/$1" "$target/tools/bin"
    else
        cargo install --locked --root "$target/tools" "$1"
    fi
}

# Public readers of what a node serves. A test whose reader cannot be had reports that itself.
install_readers() {
    if by_pip openapi-validator 'openapi-spec-validator>=0.9,<1'; then
        export ARSENAL_OPENAPI_VALIDATOR="$target/openapi-validator/bin/openapi-spec-validator"
    fi
    if by_pip metrics-parser 'prometheus-client>=0.27,<1'; then
        export ARSENAL_METRICS_PYTHON="$target/metrics-parser/bin/python"
    fi
    if by_pip mcp-client 'mcp>=2.4,<3'; then
        export ARSENAL_MCP_PYTHON="$target/mcp-client/bin/python"
    fi
}

install_node_modules() {
    # npm writes this file when it has installed everything.
    [[ dashboard/tests/node_modules/.package-lock.json -nt dashboard/tests/package-lock.json ]] ||
        npm ci --prefix dashboard/tests --no-audit --no-fund
}
