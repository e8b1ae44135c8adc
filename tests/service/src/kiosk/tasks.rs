//! The background tasks of the program, which write what happens into a file.

use std::{
    error::Error,
    fs::{self, File},
    io::{self, Write as _},
    path::PathBuf,
    time::Duration,
};

use arsenal_service::{Setup, Task};

/// The file `journal` in the data directory.
#[derive(Clone)]
pub(crate) struct Journal(PathBuf);

impl Journal {
    pub(crate) async fn open(setup: Setup) -> io::Result<Self> {
        let path = setup.data_dir().join("journal");
        fs::write(&path, "")?;
        Ok(Self(path))
    }

    pub(crate) fn note(&self, line: &str) -> io::Result<()> {
        File::options().append(true).open(&self.0)?.write_all(format!("{line}\n").as_bytes())
    }

    fn count(&self, line: &str) -> io::Result<usize> {
        Ok(fs::read_to_string(&self.0)?.matches(line).count())
    }
}

pub(crate) async fn note_stop(task: Task) -> Result<(), Box<dyn Error + Send + Sync>> {
    let journal = task.state::<Journal>()?;
    task.stopped().await;
    journal.note(&format!("{} stops", task.name()))?;
    // If the tasks were stopped together, their lines would mix.
    tokio::time::sleep(Duration::from_millis(30)).await;
    Ok(journal.note(&format!("{} has stopped", task.name()))?)
}

pub(crate) async fn fail_twice(task: Task) -> Result<(), Box<dyn Error + Send + Sync>> {
    let journal = task.state::<Journal>()?;
    journal.note("flaky starts")?;
    match journal.count("flaky starts")? {
        1 => Err("the printer is jammed".into()),
        2 => panic!("out of ink"),
        _ => {
            while task.pause(Duration::from_hours(1)).await {}
            Ok(())
        }
    }
}
