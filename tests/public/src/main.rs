//! The program `gallery`. With the variable `GALLERY_ERRORS`, its errors have a shape of their own.

fn main() -> std::process::ExitCode {
    let mut program =
        arsenal_service::Program::new().state_from(gallery::Folder::open).document(gallery::head());
    if std::env::var_os("GALLERY_ERRORS").is_some() {
        program = program.errors(gallery::shape_error);
    }
    program.run()
}
