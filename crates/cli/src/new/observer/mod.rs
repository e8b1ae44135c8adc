//! The command `arsenal new observer`: adds Arsenal to the programs and libraries of a workspace with ractor actors.
//!
//! `survey` reads the workspace, `choice` picks its crates, and `usage` decides what each of them gets. All changes are
//! planned first, so that an error leaves every file as it was.

mod choice;
mod dependencies;
mod feature;
mod manifests;
mod origin;
mod report;
mod survey;
mod usage;
mod version;

use std::{fs, path::Path};

use self::{
    choice::Choice, manifests::Manifests, origin::Origin, survey::Survey, usage::Usage,
    version::LockFile,
};
use super::{
    changes::Changes, command::ObserverFlags, error::NewError, members::Members, size::Size,
};

/// Changes the crates that the flags or the folder choose, and returns the text for the user.
pub(super) fn add(flags: &ObserverFlags, folder: &Path) -> Result<Vec<String>, NewError> {
    let members = Members::around(folder)?;
    let survey = Survey::read(&members)?;
    let choice = match flags.packages.as_slice() {
        [] => Choice::at(&survey, folder)?,
        names => Choice::of_packages(&survey, names)?,
    };
    let lock_file = read_lock_file(&members.workspace_root);
    let mut plan = Plan {
        flags,
        folder,
        usages: Vec::new(),
        changes: Changes::default(),
        notes: choice.notes,
    };
    for chosen in choice.crates {
        plan.admit(Usage::new(&survey, chosen, flags.feature.as_deref()), &lock_file)?;
    }
    let unreadable = survey.crates.iter().flat_map(|package| &package.code.unreadable);
    plan.notes.extend(unreadable.map(|file| report::unreadable(file, folder)));
    plan.edit_code();
    plan.edit_manifests(&survey)?;
    plan.carry_out(&members.workspace_root)
}

/// Reads the lock file. A missing or broken one locks nothing.
fn read_lock_file(root: &Path) -> LockFile {
    let text = fs::read_to_string(root.join("Cargo.lock")).unwrap_or_default();
    toml::from_str(&text).unwrap_or_default()
}

/// The changes to the files, before they are written.
struct Plan<'a> {
    flags: &'a ObserverFlags,
    /// The folder in which the command runs.
    folder: &'a Path,
    usages: Vec<Usage<'a>>,
    changes: Changes,
    /// Warnings for the user, and the steps that are left to do by hand.
    notes: Vec<String>,
}

impl<'a> Plan<'a> {
    /// Adds a crate to those that are changed, unless it must be left to the user.
    fn admit(&mut self, usage: Usage<'a>, lock_file: &LockFile) -> Result<(), NewError> {
        let member = usage.member;
        if usage.lacks_attributes()
            && let Some(obstacle) = usage.obstacle()
        {
            self.notes.push(format!("{} {obstacle}; add its attributes by hand", member.name));
            return Ok(());
        }
        if let Some(ractor) = member.ractors().next() {
            lock_file.check(member, ractor)?;
        }
        self.usages.push(usage);
        Ok(())
    }

    /// Plans the attributes and the lines in `main`.
    fn edit_code(&mut self) {
        for usage in &self.usages {
            let attribute = usage.attribute();
            for file in &usage.code.files {
                let first_lines =
                    if usage.starts_in(file) { usage.start_lines() } else { Vec::new() };
                let text = file.edited(&attribute, &first_lines);
                self.changes.change(file.path.clone(), file.text.clone(), text);
            }
            self.notes.extend(report::actors_in_macros(usage, self.folder));
        }
    }

    /// Plans the dependencies and the feature.
    fn edit_manifests(&mut self, survey: &Survey<'_>) -> Result<(), NewError> {
        let root = &survey.members.workspace_root;
        let mut manifests = Manifests::default();
        let find_origin =
            || Origin::find(self.flags.arsenal.as_deref(), survey.members, self.folder);
        let origin = dependencies::add(&self.usages, root, &find_origin, &mut manifests)?;
        if let Some(name) = &self.flags.feature {
            for feature in feature::plan(name, survey, &self.usages)? {
                manifests
                    .open(&feature.member.manifest_path)?
                    .add_feature(name, &feature.entries)?;
            }
        }
        for Usage { member, programs, .. } in &self.usages {
            if !programs.is_empty() && Size::of_front(member) == Some(Size::Service) {
                let manifest = manifests.open(&member.manifest_path)?;
                manifest.advice.push(String::from("cargo add arsenal --features actors"));
            }
        }
        self.notes.extend(origin.and_then(|origin| origin.warning(root)));
        self.notes.extend(manifests.advice(self.folder));
        manifests.add_to(&mut self.changes);
        Ok(())
    }

    /// Writes or shows the changes, and returns the text for the user.
    fn carry_out(self, root: &Path) -> Result<Vec<String>, NewError> {
        let Self { flags, folder, usages, changes, notes } = self;
        // A patch cannot name files above the folder in which it is applied.
        let base = if changes.are_below(folder) { folder } else { root };
        let mut lines = if flags.dry_run { changes.preview(base) } else { changes.write(base)? };
        let files = usages.iter().flat_map(|usage| &usage.code.files);
        let actors: usize = files.map(|file| file.unobserved().len()).sum();
        lines.push(if changes.is_empty() {
            String::from("Nothing to change.")
        } else if flags.dry_run {
            format!("\nActors that would get the attribute: {actors}")
        } else {
            format!("\nActors that got the attribute: {actors}")
        });
        lines.extend(notes);
        lines.extend(report::programs(&usages, folder));
        Ok(lines)
    }
}
