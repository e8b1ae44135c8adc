//! The releases. Written by `generator/generate.py`.

mod of_1796ec6;
mod of_816309b;
mod of_af27b3e;
